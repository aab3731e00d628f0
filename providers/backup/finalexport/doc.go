// Package finalexport implements the FinalExport controller. It creates a TenantExport when a deletion needs a last backup, retries after a
// failure, and reports when the deletion may proceed.
//
// The removal of a component, or an expiry, waits until the FinalExport is ready. A deleted claim waits until the FinalExport is gone,
// because the composition function does not run for a deleted claim and so cannot request a backup.
//
// An environment with keepDeleted has an idle FinalExport from the start, because nothing can be composed during a deletion. The
// FinalExport is deleted with its claim, and takes the last backup before its finalizer is removed. Until then, the Boundary and the
// Releases are reconciled as if they had not been deleted.
//
// While it is idle, the FinalExport keeps copies of the Secrets and ConfigMaps that a prune would delete together with the claim.
package finalexport
