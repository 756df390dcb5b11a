// Package search builds the search index of a site, and contains the client that queries it in the browser.
//
// Create an index with [New], add each page with [Index.Add], and publish [Index.Shards] and [Client]. Add isn't
// safe for concurrent use. After the last page, any number of goroutines can read the shards.
//
// The index records only where terms occur, so it is the same on every machine. All ranking happens in
// client/rank.js. The client must split and fold words exactly as [Words] does, and the tests check that.
//
// A search library such as Pagefind would be much less code. But it needs a second program to build the index, and a
// server to load it, while a site of atelier must also work from disk.
package search
