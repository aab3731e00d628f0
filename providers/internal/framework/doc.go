// Package framework is the framework that the controllers of Steading's providers share. A provider's main runs a providermain.Provider,
// whose Setup adds one controller for each kind. The provider's permissions are defined in cluster/install/base.
//
// # Writing a controller
//
// example_test.go contains a complete controller. Implement [External] for the kind, and call Setup on a [Managed] that connects to it.
// Each reconcile calls Connect, then Observe, then at most one more method:
//
//	Observe returns   not being deleted       being deleted
//	Missing           Apply                   the finalizer is removed
//	Differs           Apply                   Delete
//	Current           nothing                 Delete
//	Unknown           retry, status as is     retry, status as is
//
// If a managed resource represents several objects, Missing means that none of its objects exists.
//
// The methods change the object's status in memory, with [MarkReady] and [MarkNotReady] among others. The framework writes the status if it
// changed. An error goes into the condition Synced, from where it reaches the claim. The reconcile is then retried after 100 ms, and the
// delay doubles up to a minute. The framework also handles the finalizer, pausing, management policies, events and metrics.
//
// An object is reconciled when its spec or a provider config changes, and at the poll interval. Polling is only the fallback: use [Watch]
// for the object's dependencies, a [Trigger] for changes outside Kubernetes, and [Requeue] for deadlines.
//
// # Timing and conditions
//
//   - All calls of one reconcile share a timeout of one minute. Run longer work in the background, and enqueue the object when it finishes.
//   - After Apply for Missing, and after Delete, the next reconcile follows with the retry backoff. After Apply for Differs it follows at
//     the next poll. [Requeue] overrides both delays.
//   - The framework sets Ready to Creating before Apply for Missing, and to Deleting after Delete. Observe should not change Ready on an
//     object that is being deleted, or its status changes at each reconcile.
//   - To wait for something else, call [MarkNotReady] and return Current. Returning Unknown without an error discards changes to the
//     status.
//   - Management policies may skip Apply and Delete, so do not rely on Delete to release in-memory state. Use a watch with [Gone] for that.
//
// # What else a controller needs
//
//   - [ConfigOf] reads the provider config that an object names.
//   - [Stamp] marks the objects that a controller creates. Call [ClaimReporter.Ours] before changing or deleting an existing object.
//   - Secrets are not cached. Package tenantrefs watches them by name, and package addressfilter restricts connections to users' servers.
//   - Package ensure compares Kubernetes objects with their desired state, and repairs them.
//   - A deletion waits for its [Dependents], and watches them with [Gone]. It reports progress on the claim with
//     [ClaimReporter.WaitingFor], or with [ClaimReporter.DeletionBlocked] if a user has to act.
//   - A kind that holds an environment's data sets [Managed.Spared], to wait for backups: see [AwaitsLastBackup].
//
// A controller that does not fit [External], such as one that decides for a whole tenant, passes its own reconciler to a [Controller].
//
// # Provider processes
//
// Providers elect a leader with a lease of 80 seconds, so that the leader survives a minute without the API server. Each provider has a
// second ServiceAccount in steading-system, which is for running the provider as a process outside the cluster.
package framework
