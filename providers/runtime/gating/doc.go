// Package gating is provider-runtime's side of the gate, the proxy that puts a login and waking in front of exposed services.
//
// It says what a cluster needs to run a gate, what the gate is told about an environment, and which objects would lead past it.
// The controller of Edges does the writing. Package gate/route is the contract with the gate itself.
package gating
