package bundle

import "fmt"

// FormatSize formats a number of bytes for messages.
func FormatSize(n int64) string {
	amount, units := float64(n)/1024, "KMGTPE"
	for amount >= 1024 {
		amount, units = amount/1024, units[1:]
	}
	return fmt.Sprintf("%.1f%ci", amount, units[0])
}
