//go:build !long

package harness

// Thorough adds the steps to a test that do not fit into CI. The tag long sets it.
const Thorough = false
