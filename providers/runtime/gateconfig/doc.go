// Package gateconfig is provider-runtime's side of the gate, the auth proxy in front of exposed services that enforces sign-in and starts
// stopped environments on request.
//
// It defines the objects that a cluster needs to run a gate, builds the gate's configuration for an environment, and identifies objects
// that would bypass the gate. The Edge controller writes the objects. Package gate/route is the contract with the gate itself.
package gateconfig
