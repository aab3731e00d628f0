// Package syncdir selects the files of a project that are uploaded to the synced volume, the Secret or an image layer. It also implements
// the client side of file sync: it finds the files that differ, decides which remote changes may be fetched, and schedules scans. It uses a
// [filesync.Client], and does not access the cluster itself.
//
// Package compose converts bind mounts and develop.watch to paths on one synced volume, and to a plan of the files to send. This package
// connects to agent/filesync through an exec into a pod that mounts only that volume, so RBAC and relays apply, and no service has to be
// running. Admission counts that pod as a service.
//
// The volume stores a revision for each mounted path. up sends the files first and then writes the revisions to the claim, so a restart for
// changed files is an ordinary change. sync does not change the claim's revisions. Fetching files changes only the volume's record of the
// files that were sent.
//
// Running pods keep their agent across upgrades, so new protocol features are added as extensions, which the plugin queries in its first
// round.
package syncdir
