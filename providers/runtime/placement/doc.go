// Package placement reconciles Placements: it reads what package admission decides on, and stores the decisions.
//
// The unit of reconciliation is the tenant. A reconcile reads its Ledger, Placements and Home uncached, and passes them to
// [admission.Decide]. It writes the grants to the Ledger with the resourceVersion that it read, and only then to the Placements. If two
// writers race, as after a lost lease, one gets a conflict and decides again, so quota is never granted twice.
package placement
