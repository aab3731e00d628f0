// Package statfs measures mounted file systems. It is separate from package diskspace, which the composition functions import.
package statfs
