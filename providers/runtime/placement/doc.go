// Package placement decides where a tenant's environments run and how much they may use.
//
// The unit of reconciliation is the tenant. A reconcile reads its Ledger, Placements and Home uncached, and passes them to [Decide],
// which does no I/O. It writes the grants to the Ledger with the resourceVersion that it read, and only then to the Placements. If two
// writers race, as after a lost lease, one gets a conflict and decides again, so quota is never granted twice.
//
// A refusal never revokes an earlier grant. There are no counters: usage is the sum of the Ledger's entries for existing Placements.
package placement
