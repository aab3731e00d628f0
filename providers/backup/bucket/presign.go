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

	"github.com/steading-dev/steading/providers/backup/httptransport"
)

const (
	// S3's limits.
	maxParts  = 10_000
	maxPart   = 5 << 30
	maxObject = 5 << 40

	minPartSize = 8 << 20
)

// partsAt returns the maximum number of parts in one upload for the S3 server at endpoint.
func partsAt(endpoint string) int64 {
	if u, err := url.Parse(endpoint); err == nil && strings.HasSuffix(u.Hostname(), ".scw.cloud") {
		return 1000
	}
	return maxParts
}

// plan returns the part size and part count for uploading the dump of a volume. The parts are of equal size, which some S3 servers require.
// It adds headroom, because a dump can be larger than its volume.
func plan(volume, allowed int64) (partSize, parts int64) {
	volume = min(max(volume, 0), maxObject)
	room := min(volume+volume/4+2<<30, maxObject)
	partSize = min(max(minPartSize, (room/allowed>>20+1)<<20), maxPart)
	return partSize, min((room+partSize-1)/partSize, allowed)
}

// PresignParts returns presigned URLs for the parts of one upload. Their total capacity is maxBytes plus 25%, plus 2 GiB.
func (b *Bucket) PresignParts(ctx context.Context, key, uploadID string, maxBytes int64, ttl time.Duration) (*httptransport.Upload, error) {
	partSize, parts := plan(maxBytes, b.maxParts)
	return b.presignParts(ctx, key, uploadID, partSize, parts, ttl)
}

// BeginTrial starts an upload with one small part, which a backup pod uses to test its access to the bucket. [Bucket.AbortUploads] aborts
// the upload.
func (b *Bucket) BeginTrial(ctx context.Context, dir string, ttl time.Duration) (*httptransport.Upload, error) {
	key := dir + "/" + trialKey
	id, err := b.Begin(ctx, key)
	if err != nil {
		return nil, err
	}
	return b.presignParts(ctx, key, id, 1<<10, 1, ttl)
}

func (b *Bucket) presignParts(ctx context.Context, key, uploadID string, partSize, parts int64, ttl time.Duration) (*httptransport.Upload, error) {
	withMD5, err := b.needsMD5(ctx)
	if err != nil {
		return nil, err
	}
	upload := &httptransport.Upload{PartSize: partSize, Parts: make([]string, parts), MD5: withMD5}
	return upload, b.sign(ctx, upload, key, uploadID, ttl)
}

// sign sets the presigned URL of each part of an upload.
func (b *Bucket) sign(ctx context.Context, upload *httptransport.Upload, key, uploadID string, ttl time.Duration) error {
	for i := 0; i < len(upload.Parts); i++ {
		query := url.Values{"uploadId": {uploadID}, "partNumber": {strconv.Itoa(i + 1)}}
		u, err := b.presigner.Presign(ctx, http.MethodPut, b.name, b.prefix+key, ttl, query)
		if err != nil {
			return fmt.Errorf("cannot sign a URL for %s: %w", key, err)
		}
		u.RawQuery, upload.Parts[i] = splitQuery(u.RawQuery)
		if i > 0 && upload.URL != u.String() { // The credential was renewed. Start over, since all parts share its token.
			i = -1
		}
		upload.URL = u.String()
	}
	return nil
}

// splitQuery splits a query string into the parameters that all parts share and those that can differ between parts.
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

// PresignGet returns a URL that reads one object.
func (b *Bucket) PresignGet(ctx context.Context, key string, ttl time.Duration) (string, error) {
	u, err := b.presigner.PresignedGetObject(ctx, b.name, b.prefix+key, ttl, nil)
	if err != nil {
		return "", fmt.Errorf("cannot sign a URL for %s: %w", key, err)
	}
	return u.String(), nil
}
