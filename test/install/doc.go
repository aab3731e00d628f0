// Package install tests kubectl steading install and uninstall, on a cluster that has only what k3s brings.
package install
