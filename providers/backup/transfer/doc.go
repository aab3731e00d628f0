// Package transfer copies an environment's data into a backup bundle, or restores it from one.
//
// Each transfer works through a Task object, which provider-runtime executes. A reconcile runs one step and writes the result to the status
// before the next step runs, so the provider may crash at any point. An attempt lasts as long as its Task. Data stores that were copied
// under an earlier Task are copied again, because the environment has run in between.
//
// Packages export, restore and clone each implement one controller. They get the next step from package decide, and run it with package
// writebundle or overwrite. Package writebundle writes a bundle. Package overwrite creates a safety copy with writebundle, and then restores a bundle with
// package loadbundle. Package reconciliation contains the code that all of them share.
//
// # Backing up a running environment
//
// The pods that copy the home volume, the services' volumes and up to three other data stores start before the environment is paused, so
// that the pause does not include their startup. Each pod logs its stage, and waits for a signal object in the bucket before it continues.
// The volumes are copied first, because copying the home volume may still require a stop. Package agent/freeze suspends the processes in
// each pod. If that fails, a known database with all its data on volumes is stopped. Any other workload keeps running, and the movers
// report whether its files changed. Only a last backup may stop every workload. After a failure, the next attempt copies everything during
// the pause.
//
// A restore fills the home volume and the services' volumes in parallel, with one pod each. A restore of one service or component stops
// only the users of its data.
//
// # Hooks
//
// This provider requests hooks through the Task, and provider-runtime runs them with exec. The hook afterBackup is part of releasing a
// hold, so it runs even while this provider is down. The Task's status names a hook's pod before the command starts. If the command's exit
// was not observed, the command may still be running, so its pod is stopped first.
//
// # Choosing a backup
//
// Only bundle.Choose determines the newest usable backup, and it reads only the bucket. Package integrity writes the same results to the
// TenantExports, which the kubectl plugin shows. A backup that cannot restore all data has the phase Failed instead of a phase of its own,
// because older plugins wait forever on an unknown phase.
package transfer
