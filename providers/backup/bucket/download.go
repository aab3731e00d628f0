package bucket

import (
	"bytes"
	"context"
	"crypto/md5" //nolint:gosec // S3 uses MD5 to detect corruption in transit.
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/minio/minio-go/v7"
)

const (
	// maxStreamPart bounds the memory of [Bucket.PutStream], which holds one part.
	maxStreamPart = 32 << 20
	// cleanupTimeout bounds the cleanup after a failed [Bucket.PutStream]. An abort may have to wait for the server to assemble the object.
	cleanupTimeout = 10 * time.Minute
)

// PutStream stores a temporary object of about the given size. It sets no lock. If it fails, it removes what it has written, even if ctx
// was canceled.
func (b *Bucket) PutStream(ctx context.Context, key string, r io.Reader, about int64) error {
	partSize, _ := plan(about, b.maxParts)
	if partSize > maxStreamPart {
		return fmt.Errorf("the backup is %d GiB, but downloads are limited to about %d GiB: ask an operator to run kubectl steading bundles export", about>>30, maxStreamPart*b.maxParts*4/5>>30)
	}
	id, err := b.Begin(ctx, key)
	if err != nil {
		return err
	}
	parts, err := b.putParts(ctx, key, id, r, partSize)
	if err == nil {
		_, err = b.core.CompleteMultipartUpload(ctx, b.name, b.prefix+key, id, parts, minio.PutObjectOptions{})
	}
	if err != nil {
		cleanup, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTimeout)
		defer cancel()
		// The server may have completed the upload without responding. The sweep of downloads repeats a cleanup that fails.
		_ = errors.Join(b.Abort(cleanup, key, id), b.Delete(cleanup, key))
	}
	return b.wrapError(err, "write", key)
}

// putParts uploads the content of r. The S3 client's own multipart upload is not used, because it cannot abort a canceled upload.
func (b *Bucket) putParts(ctx context.Context, key, uploadID string, r io.Reader, partSize int64) (parts []minio.CompletePart, _ error) {
	var content bytes.Buffer
	content.Grow(int(partSize) + bytes.MinRead)
	for {
		content.Reset()
		size, err := content.ReadFrom(io.LimitReader(r, partSize))
		if err != nil || size == 0 && len(parts) > 0 {
			return parts, err
		}
		sum := md5.Sum(content.Bytes()) //nolint:gosec // MD5 only detects corruption in transit.
		options := minio.PutObjectPartOptions{Md5Base64: base64.StdEncoding.EncodeToString(sum[:]), DisableContentSha256: true}
		part, err := b.core.PutObjectPart(ctx, b.name, b.prefix+key, uploadID, len(parts)+1, bytes.NewReader(content.Bytes()), size, options)
		if err != nil {
			return nil, err
		}
		parts = append(parts, minio.CompletePart{PartNumber: len(parts) + 1, ETag: part.ETag})
	}
}

// PresignGetAnywhere returns presigned URLs for reading one object. They use the public endpoint, or else the server's main endpoint and
// the endpoint for pods.
func (b *Bucket) PresignGetAnywhere(ctx context.Context, key string, ttl time.Duration) (all []string, _ error) {
	for _, client := range b.downloaders {
		u, err := client.PresignedGetObject(ctx, b.name, b.prefix+key, ttl, nil)
		if err != nil {
			return nil, fmt.Errorf("cannot sign a URL for %s: %w", key, err)
		}
		all = append(all, u.String())
	}
	return all, nil
}

func sameEndpoint(a, b *minio.Client) bool {
	return a.EndpointURL().String() == b.EndpointURL().String()
}
