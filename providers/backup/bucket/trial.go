package bucket

import (
	"cmp"
	"context"
	"crypto/md5" //nolint:gosec // S3 uses MD5 to detect corruption in transit.
	"encoding/base64"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/minio/minio-go/v7"
)

const (
	// trialKey is the key of the test upload. The upload is never completed, so no object has this key.
	trialKey = "preflight.age"
	// trialTTL is how long the result of a successful test upload is cached.
	trialTTL = 10 * time.Minute
)

// A trial is the cached result of the last single-part test upload.
type trial struct {
	mu     sync.Mutex
	passed time.Time
	// md5 is true if the S3 server requires a checksum for each part.
	md5 bool
}

// needsMD5 uploads a test part in the same way as a backup pod, and reports whether the S3 server requires a checksum for it. A test upload
// needs no permission to read the bucket's settings, and also detects missing permissions.
func (b *Bucket) needsMD5(ctx context.Context) (bool, error) {
	b.trial.mu.Lock()
	defer b.trial.mu.Unlock()
	if time.Since(b.trial.passed) < trialTTL {
		return b.trial.md5, nil
	}
	id, err := b.Begin(ctx, trialKey)
	if err != nil {
		return false, err
	}
	b.trial.md5, err = b.tryParts(ctx, id)
	if err := cmp.Or(err, b.Abort(ctx, trialKey, id)); err != nil {
		return false, err
	}
	b.trial.passed = time.Now()
	return b.trial.md5, nil
}

func (b *Bucket) tryParts(ctx context.Context, id string) (withMD5 bool, _ error) {
	err := b.putPart(ctx, id, false)
	if minio.ToErrorResponse(err).StatusCode == http.StatusBadRequest {
		withMD5, err = true, b.putPart(ctx, id, true)
		// Reject a bucket that requires a signed checksum: a backup pod has no credential to sign the checksum with.
		if minio.ToErrorResponse(err).StatusCode == http.StatusForbidden {
			return false, fmt.Errorf("bucket %s accepts upload parts only with a signed checksum, as on AWS when a bucket has a default retention: "+
				"remove the bucket's default retention, and set destination.lock, which locks each file as well", b.name)
		}
	}
	if err != nil {
		return false, b.wrapError(err, "write", "a part")
	}
	_, _, err = b.parts(ctx, trialKey, id)
	return withMD5, b.wrapError(err, "list", "parts")
}

func (b *Bucket) putPart(ctx context.Context, id string, withMD5 bool) error {
	const part = "steading"
	u, err := b.core.Presign(ctx, http.MethodPut, b.name, b.prefix+trialKey, trialTTL, url.Values{"uploadId": {id}, "partNumber": {"1"}})
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPut, u.String(), strings.NewReader(part))
	if err != nil {
		return err
	}
	if withMD5 {
		sum := md5.Sum([]byte(part)) //nolint:gosec // MD5 only detects corruption in transit.
		request.Header.Set("Content-MD5", base64.StdEncoding.EncodeToString(sum[:]))
	}
	response, err := b.clock.RoundTrip(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode == http.StatusOK {
		return nil
	}
	answer := minio.ErrorResponse{StatusCode: response.StatusCode, Code: response.Status}
	_ = xml.NewDecoder(io.LimitReader(response.Body, 64<<10)).Decode(&answer) // Ignore the error: a proxy's response has no S3 error code.
	return answer
}

// tryMissing verifies that a missing object can be distinguished from denied access. AWS reveals the difference only to callers that may
// list the whole bucket.
func (b *Bucket) tryMissing(ctx context.Context) error {
	body, err := b.Get(ctx, trialKey)
	switch {
	case err == nil:
		return body.Close()
	case errors.Is(err, fs.ErrNotExist):
		return nil
	default:
		return fmt.Errorf("%w; the credential needs s3:GetObject, and s3:ListBucket without a condition on the prefix", err)
	}
}
