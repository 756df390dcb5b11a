package corpus

import "testing"

func TestSameTitleTrimsBothEndsOfBothTitles(t *testing.T) {
	for _, c := range []struct {
		title, given string
		same         bool
	}{
		{".NET is Pinned", ".NET is Pinned", true},
		{"(Re)seal Jars", "((Re)seal Jars)", true},
		{"Seal Jars (Hot)", "seal jars (hot).", true},
		{"(Re)seal Jars", "Seal Jars", false},
	} {
		if err := sameTitle("P1", c.title, c.given); (err == nil) != c.same {
			t.Errorf("%q and %q: got the error %v, want a match: %t", c.title, c.given, err, c.same)
		}
	}
}
