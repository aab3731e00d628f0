// Package placement reconciles Placements. It reads the input for package admission, and stores admission's decisions.
//
// The unit of reconciliation is the tenant. A reconcile reads its Ledger, Placements and Home uncached, and passes them to
// [admission.Decide]. It writes the grants to the Ledger with the resourceVersion that it read, and only then to the Placements. If two
// writers race, for example after a lost lease, one gets a conflict and decides again, so quota is never granted twice.
package placement
