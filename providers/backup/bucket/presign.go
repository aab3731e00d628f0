package bucket

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/steading-dev/steading/providers/backup/mover"
)

const (
	// S3's limits.
	maxParts  = 10_000
	maxObject = 5 << 40

	minPartSize = 8 << 20
)

// plan divides the room for the dump of a volume into equal parts, which some stores demand. A dump can be larger than its volume.
func plan(volume int64) (partSize, parts int64) {
	volume = min(max(volume, 0), maxObject)
	room := min(volume+volume/4+2<<30, maxObject)
	partSize = max(minPartSize, (room/maxParts>>20+1)<<20)
	return partSize, (room + partSize - 1) / partSize
}

// PresignParts returns URLs for the parts of one upload. They have room for a quarter more than maxBytes, and 2 GiB.
func (b *Bucket) PresignParts(ctx context.Context, key, uploadID string, maxBytes int64, ttl time.Duration) (*mover.Upload, error) {
	partSize, parts := plan(maxBytes)
	upload := &mover.Upload{PartSize: partSize, MD5: b.mayLock(ctx)}
	for i := range parts {
		query := url.Values{"uploadId": {uploadID}, "partNumber": {strconv.FormatInt(i+1, 10)}}
		u, err := b.presigner.Presign(ctx, http.MethodPut, b.name, b.prefix+key, ttl, query)
		if err != nil {
			return nil, fmt.Errorf("cannot sign a URL for %s: %w", key, err)
		}
		var own string
		u.RawQuery, own = splitQuery(u.RawQuery)
		upload.URL, upload.Parts = u.String(), append(upload.Parts, own)
	}
	return upload, nil
}

// splitQuery separates what all parts share from what can differ between them.
func splitQuery(query string) (shared, own string) {
	var same, differing []string
	for pair := range strings.SplitSeq(query, "&") {
		name, _, _ := strings.Cut(pair, "=")
		if slices.Contains([]string{"partNumber", "X-Amz-Date", "X-Amz-Credential", "X-Amz-Signature"}, name) {
			differing = append(differing, pair)
		} else {
			same = append(same, pair)
		}
	}
	return strings.Join(same, "&"), strings.Join(differing, "&")
}

// mayLock is false only if the store says that the bucket has no object lock.
func (b *Bucket) mayLock(ctx context.Context) bool {
	enabled, _, _, _, err := b.core.GetObjectLockConfig(ctx, b.name)
	if err != nil {
		return minio.ToErrorResponse(err).StatusCode != http.StatusNotFound
	}
	return enabled != ""
}

// PresignGet returns a URL that reads one object.
func (b *Bucket) PresignGet(ctx context.Context, key string, ttl time.Duration) (string, error) {
	u, err := b.presigner.PresignedGetObject(ctx, b.name, b.prefix+key, ttl, nil)
	if err != nil {
		return "", fmt.Errorf("cannot sign a URL for %s: %w", key, err)
	}
	return u.String(), nil
}
