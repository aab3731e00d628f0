// Package colocate schedules all pods of a stack (an environment's runtime and services) onto one node with enough capacity.
//
// The pods share volumes, so they have a pod affinity to one another. The scheduler places them one by one, which fails in two ways. The
// first pod may be scheduled on a node without capacity for the rest, and nothing moves it (kubernetes/autoscaler#5238). And after a drain,
// the new pods are rejected while the old ones terminate, and are not retried for five minutes (kubernetes/kubernetes#141354).
//
// In both cases all pods are restarted with a node affinity that excludes the nodes without capacity. The scheduler chooses among the other
// nodes, and an autoscaler sees the demand if there are none. The Deployments are patched outside Helm. Helm does not change fields that
// are absent from its manifests, so a move works with every version of the chart and survives a rollback.
package colocate
