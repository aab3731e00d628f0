// Package hosts runs the machines that tests and benchmarks drive: a docker daemon, and an emulated machine with systemd.
package hosts
