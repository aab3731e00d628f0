// Package filesync keeps the copy of a project's folder on a synced volume. The plugin is the [Client], and [Serve] runs in a pod that
// mounts only that volume, so files arrive before any service runs and while all crash.
//
// The volume holds:
//
//	data            what services mount
//	sync/record     what was sent or fetched, so that nothing else is ever replaced or deleted
//	sync/revisions  the paths whose first copy is complete, each with the revision of its files
//	sync/incoming   a file until it is whole
//
// A connection has rounds. A round locks the volume, tells the client the record, applies the client's changes, and ends with a commit.
// A round that is cut off leaves whole files, and a record of them.
package filesync
