// Package edgeoperators provides fakes of the operators that an exposed environment needs: external-dns with its source crd, cert-manager
// with an issuer, and a Gateway controller. It also fakes External Secrets, which fetches credentials. The fakes run against a real API
// server, use the operators' own CRDs, which [Definitions] reads from the operators' modules, and can be configured to fail as the real
// operators do.
package edgeoperators
