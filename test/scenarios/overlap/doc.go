// Package overlap tests that data and status stay correct when operations on one environment overlap. It needs real containers.
//
// A [Script] lists the operations, and [Generate] derives one from a seed. [Platform.Run] requests each operation without waiting for its
// result, and writes numbered records to the application all the time. At each step "check", and at the end, it waits until the
// environment is quiet. It verifies that:
//
//   - No acknowledged record is lost, except by a requested restore, and no service ever ran twice at the same time.
//   - Each good backup restores to a state that existed while the backup ran.
//   - The claim becomes ready or names the true cause. Ready for the current generation means that the current spec runs on whole data.
//   - The Tenant's usage is the claim's size, plus the room that a rollback needs.
//   - Nothing stays paused, and a deletion returns the quota and leaves nothing behind.
//
// A failure prints the script up to the failed step. A replay has the same order of requests, but not the same timing.
// contributing/testing.md has the commands.
package overlap
