// Package serve runs composers behind Crossplane's composition function protocol. It also serves metrics and health checks.
package serve
