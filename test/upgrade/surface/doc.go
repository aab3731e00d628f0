// Package surface tests that this tree still provides the released public interface: fields and their defaults, chart values, packages,
// commands and flags, metrics, make targets, conditions, reasons, labels and annotations.
//
// The record is in testdata, as sorted lines. To remove something on purpose, delete its line, and put the upgrade step into the changelog.
// A field is stored data, so replace its line with a comment that starts with # and names the test of its migration.
//
// At a release, the following command adds what is new. It writes nothing if a recorded line no longer holds.
//
//	go test ./test/upgrade/surface -write
package surface
