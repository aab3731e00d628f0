// Package filesync maintains a copy of a project's directory on a synced volume. The plugin runs the [Client]. [Serve] runs in a pod that
// mounts only that volume, so files can be synced before any service runs, and while all services are crashing.
//
// The volume holds:
//
//	data            the files that services mount
//	sync/record     the entries that were sent or fetched; no other file is ever replaced or deleted
//	sync/revisions  the paths whose first copy is complete, each with the revision of its files
//	sync/incoming   the file that is being received
//
// An environment that is deployed without sync has a volume with the same layout, which each container updates with a [Delivery]. The files
// sync/delivered-ID list what each container has delivered. A [Seeding] fills such a volume with the data of a synced one.
//
// A connection consists of rounds. A round locks the volume, sends the record to the client, applies the client's changes, and finishes
// with a commit. An interrupted round leaves only complete files, all of which are recorded. The files are flushed before the record.
package filesync
