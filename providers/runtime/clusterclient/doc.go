// Package clusterclient provides clients for the clusters that environments run on: the platform's own, named "platform", and those that
// Contexts register.
//
// A [Cluster] holds one cluster's connections, discovery and cache. Request timeouts and a circuit breaker keep a dead cluster from
// slowing the others. Controllers receive its watch events through [Set.Subscribe].
package clusterclient
