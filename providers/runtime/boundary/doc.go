// Package boundary manages an environment's namespace with its quotas, limits, network policies and RBAC.
//
// It applies them server-side as field manager steading-runtime, and repairs drift. It rejects an existing namespace that does not carry
// the environment's identity. On deletion it waits for the environment's Releases, and deletes the namespace and then its volumes. It
// reports blockers until the namespace is gone, or has neither pods, volumes nor a blocker (drain.go). A new environment with the same name
// waits for the rest of that deletion.
//
// An environment with an allowlist of hosts also gets an egress proxy in the namespace steading-egress (proxy.go), with the credentials from
// the tenant's Secrets (credentials.go). The Boundary's condition Ready does not depend on the proxy, so that the proxy and the
// environment's pods start concurrently.
//
// # Network policies
//
// The egress rules have to work with every common network plugin, which explains their form:
//
//   - One rule selects all pods, because Cilium does not match pods by an ipBlock.
//   - Allowed networks are listed one by one. Some versions of the AWS VPC CNI fail on "except", or restrict 0.0.0.0/0 to the ports of
//     another rule.
//   - Port 53 is open for every IP address, because a node-local DNS cache and Azure's DNS use IP addresses that are otherwise blocked.
//   - Ports 443 and 6443 are open for every IP address, because Cilium matches neither nodes nor the API server by an ipBlock. Port 80 of
//     metadata services stays blocked.
package boundary
