package objects

import (
	"archive/tar"
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"
	"strings"

	"github.com/minio/minio-go/v7"
)

const (
	// maxHead is how many bytes of each object are prefetched. Most objects are smaller, so their connections are released immediately.
	maxHead = 256 << 10
	// maxBreaks is the number of consecutive times that a connection may break without delivering a byte.
	maxBreaks = 5
)

// Dump writes the Store's objects to w as a tar archive. The archive is consistent only if no object is written during the dump.
func (s *Store) Dump(ctx context.Context, w io.Writer) error {
	buckets, err := s.buckets(ctx)
	if err != nil {
		return err
	}
	archive := tar.NewWriter(w)
	for _, bucket := range buckets {
		policy, err := s.policy(ctx, bucket)
		if err != nil {
			return err
		}
		if err := archive.WriteHeader(s.bucketMember(bucket, policy)); err != nil {
			return err
		}
		if err := s.dumpBucket(ctx, bucket, archive); err != nil {
			return err
		}
	}
	return archive.Close()
}

// policy returns a bucket's policy. It returns "" if the bucket has none, or if the store covers only a folder of the bucket.
func (s *Store) policy(ctx context.Context, bucket string) (string, error) {
	if !s.wholeServer() {
		return "", nil
	}
	policy, err := s.core.GetBucketPolicy(ctx, bucket)
	if code(err) == "NoSuchBucketPolicy" || code(err) == "NotImplemented" {
		return "", nil
	}
	return policy, explain(err, "read the policy of", bucket)
}

// dumpBucket fetches several objects at a time, and writes them in the order of their keys.
func (s *Store) dumpBucket(ctx context.Context, bucket string, archive *tar.Writer) (err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	queue := make(chan *fetch, requests)
	var listed error
	go func() {
		defer close(queue)
		for object, err := range s.list(ctx, bucket) {
			if err != nil {
				listed = err
				return
			}
			queue <- s.fetch(ctx, bucket, object.Key)
		}
	}()
	names, buffer := namer{bucket: bucket}, make([]byte, maxHead)
	for f := range queue {
		<-f.opened
		if err == nil {
			err = f.writeTo(archive, &names, strings.TrimPrefix(f.key, s.prefix), buffer)
		}
		if err != nil {
			cancel() // Keep draining the queue, so that each connection is closed.
		}
		f.release()
	}
	return cmp.Or(err, listed)
}

// A fetch is the download of one object. Its fields may be read once opened is closed.
type fetch struct {
	bucket, key string
	opened      chan struct{}
	err         error
	info        minio.ObjectInfo
	header      http.Header
	tags        string
	head        []byte

	// reopen resumes the download of the same object version at offset.
	reopen func(offset int64) (io.ReadCloser, error)
	body   io.ReadCloser
	offset int64
}

func (s *Store) fetch(ctx context.Context, bucket, key string) *fetch {
	f := &fetch{bucket: bucket, key: key, opened: make(chan struct{})}
	f.reopen = func(offset int64) (io.ReadCloser, error) {
		var o minio.GetObjectOptions
		err := o.SetMatchETag(f.info.ETag)
		if offset > 0 {
			err = cmp.Or(err, o.SetRange(offset, 0))
		}
		if err != nil {
			return nil, err
		}
		body, info, _, err := s.core.GetObject(ctx, bucket, key, o)
		if err == nil && info.Size != f.info.Size-offset {
			return nil, errors.Join(errors.New("the connection was lost, and the server cannot resume a download"), body.Close())
		}
		return body, err
	}
	go func() {
		defer close(f.opened)
		f.err = s.open(ctx, f)
	}()
	return f
}

func (s *Store) open(ctx context.Context, f *fetch) (err error) {
	f.body, f.info, f.header, err = s.core.GetObject(ctx, f.bucket, f.key, minio.GetObjectOptions{})
	if err != nil {
		return err
	}
	if f.info.Size < 0 {
		return errors.New("the server did not report the object's size")
	}
	f.head = make([]byte, min(f.info.Size, maxHead))
	if _, err := io.ReadFull(f, f.head); err != nil {
		return err
	}
	if f.offset == f.info.Size {
		f.release()
	}
	if f.info.UserTagCount > 0 {
		tags, err := s.core.GetObjectTagging(ctx, f.bucket, f.key, minio.GetObjectTaggingOptions{})
		if err != nil {
			return err
		}
		f.tags = tags.String()
	}
	return nil
}

// Read resumes after a broken connection. Servers close connections that are idle while a large object is being written to the archive.
func (f *fetch) Read(b []byte) (n int, err error) {
	if f.offset == f.info.Size {
		return 0, io.EOF
	}
	for range maxBreaks {
		if f.body == nil {
			if f.body, err = f.reopen(f.offset); err != nil {
				return 0, err
			}
		}
		n, err = f.body.Read(b)
		f.offset += int64(n)
		if err != nil {
			f.release()
		}
		if n > 0 || err == nil {
			return n, nil
		}
	}
	return 0, errors.New("the connection was lost repeatedly")
}

func (f *fetch) release() {
	if f.body != nil {
		_ = f.body.Close()
		f.body = nil
	}
}

func (f *fetch) writeTo(archive *tar.Writer, names *namer, key string, buffer []byte) error {
	if code(f.err) == "NoSuchKey" { // Skip an object that has expired since it was listed.
		return nil
	}
	if f.err != nil {
		return explain(f.err, "read", describe(f.bucket, f.key))
	}
	if err := archive.WriteHeader(names.member(key, f.info, f.header, f.tags)); err != nil {
		return err
	}
	_, err := archive.Write(f.head)
	for err == nil && f.offset < f.info.Size {
		n, broken := f.Read(buffer)
		if broken != nil {
			return explain(broken, "read", describe(f.bucket, f.key))
		}
		_, err = archive.Write(buffer[:n])
	}
	return err
}
