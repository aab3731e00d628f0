// Package charts resolves Helm charts in OCI registries, reads their declared features, and computes their resource needs.
package charts
