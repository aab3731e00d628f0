// Package surface tests that this tree still offers what users and programs could use in any release: fields and their
// defaults, chart values, flags, metrics, make targets, and the Go API of apis with its conditions, reasons and annotations. It needs
// the repository's history, and no cluster.
package surface
