// Package scale measures kubectl steading beside 1,000 environments. Its control plane has the claims' definitions and no
// controller of ours: each claim is a copy of one that ran. The tests need the build tag long.
package scale
