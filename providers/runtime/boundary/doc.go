// Package boundary manages an environment's namespace with its quotas, limits, network policies and RBAC.
//
// It applies them server-side as field manager steading-runtime, and repairs drift. It refuses a namespace that lacks the
// environment's identity. On deletion it waits for the environment's Releases, deletes the namespace, and reports blockers until the
// namespace is confirmed gone.
package boundary
