// Package volumearchive copies a folder into a tar archive, and restores it from one. It never follows a symbolic link.
//
// A [Packer] writes an archive in passes. Each pass starts with the member "./", and contains the entries that have changed since the
// previous pass, or since the archive that an [Index] describes. A folder whose list of names has changed is written as a member of GNU
// tar's type D, which lists the names that remain. "tar -xG" therefore restores the same files as [Restore].
//
// An archive is consistent because a final scan confirms that no entry has changed since it was copied. Freezing the environment's
// processes does not guarantee consistency by itself. The freeze only lets that scan succeed, and keeps the other data stores at the same
// point in time.
package volumearchive
