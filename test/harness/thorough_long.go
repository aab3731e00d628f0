//go:build long

package harness

// Thorough adds the steps to a test that do not fit into CI.
const Thorough = true
