package pages

// MaxListed is visible to the tests in package pages_test.
const MaxListed = maxListed
