// Package kubectl tests the plugin kubectl steading on a platform with simulated pods, as owners and operators run it.
package kubectl
