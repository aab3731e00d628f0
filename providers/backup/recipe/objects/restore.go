package objects

import (
	"archive/tar"
	"bytes"
	"cmp"
	"context"
	"crypto/md5" //nolint:gosec // S3 uses MD5 to detect corruption in transit.
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/minio/minio-go/v7"
	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"
)

const (
	// minPart is the size above which an object is uploaded in parts. A failed request is retried, so its body stays in memory until the
	// request completes.
	minPart  = 8 << 20
	maxParts = 10_000
	// maxBuffered limits the total size of the request bodies in memory.
	maxBuffered = 4 * minPart
)

// A fingerprint is a compact hash of a bucket and a key.
type fingerprint [16]byte

func fingerprintOf(bucket, key string) fingerprint {
	sum := sha256.Sum256([]byte(bucket + "/" + key))
	return fingerprint(sum[:16])
}

func compareFingerprints(a, b fingerprint) int { return bytes.Compare(a[:], b[:]) }

// A restore holds the state for writing the objects of one archive to the S3 server.
type restore struct {
	*Store
	requests *errgroup.Group
	buffered *semaphore.Weighted
	// restored lists the archive's buckets, and written lists its objects.
	restored []string
	written  []fingerprint
}

// Restore writes the objects of an archive. After the whole archive has been read, it removes the store's other objects.
func (s *Store) Restore(ctx context.Context, r io.Reader) error {
	x := &restore{Store: s, buffered: semaphore.NewWeighted(maxBuffered)}
	if err := x.concurrently(ctx, func(ctx context.Context) error { return x.writeAll(ctx, tar.NewReader(r)) }); err != nil {
		return err
	}
	// Read to the end, because damage may only be detected there.
	if _, err := io.Copy(io.Discard, r); err != nil {
		return err
	}
	if !s.wholeServer() && len(x.restored) == 0 {
		return errScope
	}
	slices.SortFunc(x.written, compareFingerprints)
	buckets, err := s.buckets(ctx)
	for _, bucket := range buckets {
		if err := x.prune(ctx, bucket); err != nil {
			return err
		}
	}
	return err
}

// concurrently runs start, and waits for it and for the requests that it starts. The first failure cancels all of them.
func (x *restore) concurrently(ctx context.Context, start func(context.Context) error) error {
	x.requests, ctx = errgroup.WithContext(ctx)
	x.requests.SetLimit(requests + 1)
	x.requests.Go(func() error { return start(ctx) })
	return x.requests.Wait()
}

var errScope = errors.New("cannot restore a dump of all buckets of a server into one external bucket, or the reverse: declare the store as it was at the time of the backup")

func (x *restore) writeAll(ctx context.Context, archive *tar.Reader) error {
	var folder, bucket string
	for {
		h, err := archive.Next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
		case h.Typeflag == tar.TypeDir:
			folder = strings.TrimSuffix(h.Name, "/")
			bucket = cmp.Or(x.bucket, folder)
			err = x.beginBucket(ctx, bucket, h)
		default:
			var key string
			if key, err = keyOf(h, folder); err == nil {
				err = x.write(ctx, bucket, x.prefix+key, h, archive)
			}
		}
		if err != nil {
			return err
		}
	}
}

// beginBucket creates a bucket and sets its policy, if the store covers a whole server.
func (x *restore) beginBucket(ctx context.Context, bucket string, h *tar.Header) error {
	if h.PAXRecords[scopeAttribute] != x.scope() {
		return errScope
	}
	x.restored = append(x.restored, bucket)
	if !x.wholeServer() {
		return nil
	}
	exists, err := x.core.BucketExists(ctx, bucket)
	if err == nil && !exists {
		err = x.core.MakeBucket(ctx, bucket, minio.MakeBucketOptions{})
	}
	if err != nil {
		return explain(err, "create", bucket)
	}
	policy, err := x.policy(ctx, bucket)
	if err != nil || policy == h.PAXRecords[policyAttribute] {
		return err
	}
	return explain(x.core.SetBucketPolicy(ctx, bucket, h.PAXRecords[policyAttribute]), "set the policy of", bucket)
}

func (x *restore) write(ctx context.Context, bucket, key string, h *tar.Header, content io.Reader) error {
	options, err := optionsOf(h)
	if err != nil {
		return err
	}
	x.written = append(x.written, fingerprintOf(bucket, key))
	if h.Size > minPart {
		return x.writeParts(ctx, bucket, key, options, content, h.Size)
	}
	return x.send(ctx, content, h.Size, nil, func(body io.Reader, sum string) error {
		_, err := x.core.PutObject(ctx, bucket, key, body, h.Size, sum, "", options)
		return explain(err, "write", describe(bucket, key))
	})
}

// send reads the body of one request once buffer space is available, and sends the request in the background. sending may be nil.
func (x *restore) send(ctx context.Context, content io.Reader, size int64, sending *sync.WaitGroup, request func(body io.Reader, md5 string) error) error {
	weight := min(size, maxBuffered)
	if err := x.buffered.Acquire(ctx, weight); err != nil {
		return err
	}
	body := make([]byte, size)
	if _, err := io.ReadFull(content, body); err != nil {
		return err
	}
	sending = cmp.Or(sending, &sync.WaitGroup{})
	sending.Add(1)
	x.requests.Go(func() error {
		defer sending.Done()
		defer x.buffered.Release(weight)
		sum := md5.Sum(body) //nolint:gosec // MD5 only detects corruption in transit.
		return request(bytes.NewReader(body), base64.StdEncoding.EncodeToString(sum[:]))
	})
	return nil
}

func (x *restore) writeParts(ctx context.Context, bucket, key string, options minio.PutObjectOptions, content io.Reader, size int64) error {
	id, err := x.core.NewMultipartUpload(ctx, bucket, key, options)
	if err != nil {
		return explain(err, "write", describe(bucket, key))
	}
	partSize := max(minPart, size/maxParts+1)
	parts := make([]minio.CompletePart, (size+partSize-1)/partSize)
	failures := make([]error, len(parts))
	var sending sync.WaitGroup
	for i := 0; i < len(parts) && err == nil; i++ {
		length := min(partSize, size-int64(i)*partSize)
		err = x.send(ctx, content, length, &sending, func(body io.Reader, sum string) error {
			part, err := x.core.PutObjectPart(ctx, bucket, key, id, i+1, body, length, minio.PutObjectPartOptions{Md5Base64: sum, DisableContentSha256: true})
			parts[i] = minio.CompletePart{PartNumber: i + 1, ETag: part.ETag}
			failures[i] = explain(err, "write", describe(bucket, key))
			return failures[i]
		})
	}
	sending.Wait()
	if err = cmp.Or(cmp.Or(failures...), err); err == nil {
		_, err = x.core.CompleteMultipartUpload(ctx, bucket, key, id, parts, minio.PutObjectOptions{})
		err = explain(err, "complete", describe(bucket, key))
	}
	if err != nil {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 3*time.Second)
		defer cancel()
		_ = x.core.AbortMultipartUpload(ctx, bucket, key, id) // On failure, cleanup is left to the bucket's lifecycle rule.
	}
	return err
}

// prune removes the objects of a bucket that are not in the archive. It also removes the bucket if that is not in the archive.
func (x *restore) prune(ctx context.Context, bucket string) error {
	err := x.concurrently(ctx, func(ctx context.Context) error {
		for object, err := range x.list(ctx, bucket) {
			if err != nil {
				return err
			}
			if _, kept := slices.BinarySearchFunc(x.written, fingerprintOf(bucket, object.Key), compareFingerprints); !kept {
				x.requests.Go(func() error {
					return explain(x.core.RemoveObject(ctx, bucket, object.Key, minio.RemoveObjectOptions{}), "remove", describe(bucket, object.Key))
				})
			}
		}
		return nil
	})
	if err != nil || slices.Contains(x.restored, bucket) {
		return err
	}
	// Ignore BucketNotEmpty: a versioned bucket still holds old versions, so it cannot be removed.
	if err := x.core.RemoveBucket(ctx, bucket); code(err) != "BucketNotEmpty" {
		return explain(err, "remove", bucket)
	}
	return nil
}
