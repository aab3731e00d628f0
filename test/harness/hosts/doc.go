// Package hosts runs the machines that tests and benchmarks drive: a docker daemon, emulated machines with systemd, and Wine.
package hosts
