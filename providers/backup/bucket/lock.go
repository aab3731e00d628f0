package bucket

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/minio/minio-go/v7"
)

// A Lock is the retention that each finished object gets. The zero value sets none.
type Lock struct {
	// Mode is GOVERNANCE or COMPLIANCE.
	Mode   string
	Period time.Duration
}

// until returns when an object that is written now may be deleted.
func (l Lock) until() time.Time {
	if l.Mode == "" {
		return time.Time{}
	}
	return time.Now().Add(l.Period).UTC().Truncate(time.Second)
}

// lockObject sets the retention of an object after a multipart upload. Requesting retention at the start of the upload would cause AWS to
// require signed checksums.
func (b *Bucket) lockObject(ctx context.Context, key string) error {
	if b.lock.Mode == "" {
		return nil
	}
	retention := minio.PutObjectRetentionOptions{Mode: new(minio.RetentionMode(b.lock.Mode)), RetainUntilDate: new(b.lock.until())}
	return b.wrapError(b.core.PutObjectRetention(ctx, b.name, b.prefix+key, retention), "lock", key)
}

// checkLock returns an error if a lock is configured and the bucket does not have Object Lock enabled.
func (b *Bucket) checkLock(ctx context.Context) error {
	if b.lock.Mode == "" {
		return nil
	}
	enabled, _, _, _, err := b.core.GetObjectLockConfig(ctx, b.name)
	if err == nil && enabled == "" || minio.ToErrorResponse(err).StatusCode == http.StatusNotFound {
		return fmt.Errorf("destination.lock is set, but bucket %s has no Object Lock: enable Object Lock without a default retention", b.name)
	}
	return b.wrapError(err, "read", "the settings of Object Lock")
}
