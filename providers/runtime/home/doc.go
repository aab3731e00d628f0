// Package home manages a tenant's namespace on the control plane, with the owners' RBAC, a backstop quota and a deny-all network policy. It
// rejects an existing namespace that does not belong to the tenant.
//
// A deleted Home waits until the tenant's other resources are gone. It then deletes or retains the namespace, according to the tenant's
// deletion policy.
//
// Admission writes the usage fields of a Home's status; this package writes the rest.
package home
