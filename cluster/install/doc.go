// Package install contains the manifests that Steading needs on a control plane in addition to its packages. The folder base contains
// ServiceAccounts, RBAC and admission policies as plain YAML, applied in the order of the file names. The folder runtimes configures the
// packages' pods, and monitoring contains alerts and a dashboard. Kustomize builds these folders, and the chart in this folder installs the
// same files.
//
// [Targets] returns the objects that registered clusters also need.
//
// Each file 50-refuse-<what>.yaml contains a ValidatingAdmissionPolicy and its binding. All policies recognize operators, Crossplane, the
// providers and Kubernetes' controllers by user or group name, in identical variables. They do not use RBAC for this, because Argo CD has
// full permissions and applies manifests that tenants write. Only the policies refuse-others-* consult RBAC, to recognize tenant roles.
package install
