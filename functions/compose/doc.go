// Package compose defines a composer's input (the observed composite and its children) and output (the desired status, children and
// conditions). It does no I/O; package serve adapts it to Crossplane's function protocol.
package compose
