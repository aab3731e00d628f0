// Package edge is the controller of [v1alpha1.Edge], which exposes an environment's services.
//
// In namespace steading-edge on the control plane, it creates a DNSEndpoint for external-dns and a Certificate for cert-manager. On the
// environment's cluster, it creates a copy of the certificate's Secret, and an Ingress or one HTTPRoute per service. Tenants and registered
// clusters never hold DNS credentials. Flat hostnames use the ingress controller's certificate instead of their own.
//
// It writes to the environment's namespace as steading-deployer, so it has only the environment's permissions there. The provider's own
// account annotates the namespace with its allowed hosts and checks for conflicting routes.
//
// If the environment requires sign-in, starts on an HTTP request, or is being restored, the routes move to the namespace steading-gate and
// point to the cluster's auth proxy, the gate. There the provider uses its own account to write the gate's objects, the routes, and a
// ConfigMap (the table) that configures who has access and how requests are handled.
//
// An Edge reports two results, exposed and certificate; neither blocks the environment. On deletion it has a minute to clean up, after
// which an [v1alpha1.EdgeRemainder] takes over.
package edge
