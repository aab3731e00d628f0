package wire

import (
	"errors"
	"net/http"
	"strings"
)

// ErrFull says that the store has no room for more.
var ErrFull = errors.New("the bucket is full")

// Full reports whether a store's answer means [ErrFull]. S3 has no code for that: Ceph answers QuotaExceeded, and MinIO
// XMinioAdminBucketQuotaExceeded, or 507 for a full disk.
func Full(status int, code string) bool {
	return status == http.StatusInsufficientStorage || strings.HasSuffix(code, "QuotaExceeded")
}
