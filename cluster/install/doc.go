// Package install holds what Steading needs on a control plane besides its packages. The folder base has ServiceAccounts, RBAC
// and admission policies as plain YAML, applied in the order of the file names. The folder runtimes configures the packages'
// pods, and monitoring has alerts and a dashboard. Kustomize builds these folders, and the chart in this folder installs the same
// files.
//
// [Targets] returns the objects that registered clusters need too.
//
// Each file 50-refuse-<what>.yaml has a ValidatingAdmissionPolicy and its binding. All policies recognize operators, Crossplane,
// the providers and Kubernetes' controllers by user or group name, in identical variables. None consults RBAC, because Argo CD
// has full rights and applies what tenants write.
package install
