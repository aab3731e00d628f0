// Package bytesize formats amounts of data for users.
package bytesize

import "fmt"

// Format formats an amount in the units of Kubernetes, such as 1.5Mi.
func Format(n int64) string {
	if n < 1024 {
		return fmt.Sprint(n, "B")
	}
	amount, units := float64(n)/1024, "KMGTPE"
	for amount >= 1024 {
		amount, units = amount/1024, units[1:]
	}
	return fmt.Sprintf("%.1f%ci", amount, units[0])
}
