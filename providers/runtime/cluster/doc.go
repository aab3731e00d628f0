// Package cluster manages the cluster that a Context registers: its credential, reachability, roles and admission policies.
//
// An [Endpoint] consists of a server URL, a CA, a credential and an [addressfilter.Policy]. The endpoint in the claim is called the offer.
// The last endpoint that worked is stored in a Secret in steading-system, and the other controllers use it. A background monitor probes and
// watches each of these two endpoints, and enqueues the Cluster when the result changes. A reconcile therefore never waits for an
// unresponsive cluster, and outages are detected between reconciles.
//
// A new endpoint replaces the stored one only after a successful probe. Until then the condition Synced reports its problem.
//
// The UID of the namespace kube-system identifies a cluster, if the credential can read it, so a cluster can change its URL. The stored
// credential is only ever sent to the stored URL. When server URLs are compared, letter case, a trailing slash and the port 443 are ignored.
package cluster
