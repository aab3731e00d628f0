package bucket

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
)

const pageSize = 1000

// ErrUploadLost indicates that an upload can never be completed. The dump must run again, with a new upload.
var ErrUploadLost = errors.New("the uploaded data is missing from the object store")

// Begin starts a multipart upload and returns its ID.
func (b *Bucket) Begin(ctx context.Context, key string) (string, error) {
	id, err := b.core.NewMultipartUpload(ctx, b.name, b.prefix+key, minio.PutObjectOptions{})
	return id, b.wrapError(err, "begin", key)
}

// Complete finishes a multipart upload whose parts add up to size, which invalidates the upload's URLs. It is idempotent.
func (b *Bucket) Complete(ctx context.Context, key, uploadID string, size int64) error {
	parts, stored, err := b.parts(ctx, key, uploadID)
	if gone(err) {
		var object minio.ObjectInfo
		object, err = b.core.StatObject(ctx, b.name, b.prefix+key, minio.StatObjectOptions{})
		stored = object.Size
	}
	switch {
	case err != nil && !gone(err):
		return b.wrapError(err, "complete", key)
	case stored != size || stored == 0:
		return fmt.Errorf("%w: %s has %d of %d bytes", ErrUploadLost, key, stored, size)
	case parts == nil:
		return b.lockObject(ctx, key)
	}
	_, err = b.core.CompleteMultipartUpload(ctx, b.name, b.prefix+key, uploadID, parts, minio.PutObjectOptions{})
	if minio.ToErrorResponse(err).Code == "EntityTooSmall" {
		return fmt.Errorf("%w: a part of %s is too small", ErrUploadLost, key)
	}
	if err != nil {
		return b.wrapError(err, "complete", key)
	}
	return b.lockObject(ctx, key)
}

func (b *Bucket) parts(ctx context.Context, key, uploadID string) (parts []minio.CompletePart, size int64, err error) {
	for marker := 0; ; {
		page, err := b.core.ListObjectParts(ctx, b.name, b.prefix+key, uploadID, marker, pageSize)
		if err != nil {
			return nil, 0, err
		}
		for _, part := range page.ObjectParts {
			parts = append(parts, minio.CompletePart{PartNumber: part.PartNumber, ETag: part.ETag})
			size += part.Size
		}
		if !page.IsTruncated || page.NextPartNumberMarker <= marker {
			return parts, size, nil
		}
		marker = page.NextPartNumberMarker
	}
}

// Abort cancels a multipart upload, which frees its parts. It also succeeds if the upload no longer exists.
func (b *Bucket) Abort(ctx context.Context, key, uploadID string) error {
	if err := b.core.AbortMultipartUpload(ctx, b.name, b.prefix+key, uploadID); !gone(err) {
		return b.wrapError(err, "abort the upload of", key)
	}
	return nil
}

// An Upload is a multipart upload that is neither complete nor aborted. S3 services charge for its parts, but do not show them in object
// listings.
type Upload struct {
	Key, ID string
	Began   time.Time
}

// Uploads returns the unfinished uploads below a folder.
func (b *Bucket) Uploads(ctx context.Context, dir string) (all []Upload, err error) {
	// Drain the channel, or its sender goroutine leaks.
	for upload := range b.core.ListIncompleteUploads(ctx, b.name, b.folder(dir), true) {
		if upload.Err != nil {
			err = upload.Err
			continue
		}
		all = append(all, Upload{Key: strings.TrimPrefix(upload.Key, b.prefix), ID: upload.UploadID, Began: upload.Initiated})
	}
	return all, b.wrapError(err, "list", "uploads")
}

// AbortAbandoned aborts the uploads of age files below a folder that began before the given time, and returns their number.
func (b *Bucket) AbortAbandoned(ctx context.Context, dir string, before time.Time) (aborted int, _ error) {
	uploads, err := b.Uploads(ctx, dir)
	for _, u := range uploads {
		if !u.Began.Before(before) || !strings.HasSuffix(u.Key, ".age") {
			continue
		}
		if err := b.Abort(ctx, u.Key, u.ID); err != nil {
			return aborted, err
		}
		aborted++
	}
	return aborted, err
}

func gone(err error) bool {
	code := minio.ToErrorResponse(err).Code
	return code == "NoSuchUpload" || code == "NoSuchKey"
}
