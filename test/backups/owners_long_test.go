//go:build long

package backups

func init() { thorough = true }
