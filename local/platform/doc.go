// Package platform runs Steading on a control plane of package local. It builds the packages from this source tree, pushes them
// to a local registry and installs them. The function and the providers run as local processes with KWOK, and as pods on a real
// node.
//
// The command steading-local keeps a platform running in the background. Tests and benchmarks start their own in process.
package platform
