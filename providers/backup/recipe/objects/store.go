// Package objects copies the objects of an S3 server into a tar archive, and back. docs/reference/bundles.md describes the archive.
//
// It needs no temporary file, and its memory does not grow with the size of objects.
package objects

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"iter"
	"net"
	"net/http"
	"net/url"
	"slices"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/steading-dev/steading/providers/backup/httptransport"
)

// requests is the number of concurrent requests. The cost of a small object is mostly its round trip.
const requests = 16

// ErrNotReady indicates that the server is not responding, or is not ready yet.
var ErrNotReady = errors.New("the S3 server does not respond")

// Config selects the server and the objects to copy.
type Config struct {
	// Endpoint is a URL without a path. If Region is empty, it is queried from the server.
	Endpoint, Region string
	// Bucket selects one bucket, or all buckets of the server if it is empty. Prefix selects a folder of Bucket, and includes the trailing
	// slash.
	Bucket, Prefix                             string
	AccessKeyID, SecretAccessKey, SessionToken string
	// TLS and Proxy are optional.
	TLS   *tls.Config
	Proxy func(*http.Request) (*url.URL, error)
}

// A Store is a client for either all buckets of an S3 server, or one folder of one bucket. It never accesses objects outside that scope.
type Store struct {
	core           minio.Core
	bucket, prefix string
}

// New returns a Store. It does not contact the server.
func New(c Config) (*Store, error) {
	u, err := url.Parse(c.Endpoint)
	if err != nil {
		return nil, errors.New("the endpoint is not a valid URL")
	}
	transport, err := httptransport.Transport(nil, nil)
	if err != nil {
		return nil, err
	}
	transport.TLSClientConfig = cmp.Or(c.TLS, transport.TLSClientConfig)
	transport.Proxy = c.Proxy
	transport.MaxIdleConnsPerHost = 2 * requests
	client, err := minio.New(u.Host, &minio.Options{
		Creds: credentials.NewStaticV4(c.AccessKeyID, c.SecretAccessKey, c.SessionToken), Secure: u.Scheme == "https", Region: c.Region,
		Transport: transport, MaxRetries: 6,
	})
	if err != nil {
		return nil, fmt.Errorf("cannot use the endpoint: %w", err)
	}
	client.SetS3EnableDualstack(false) // Dual-stack would change the host that network policies allow.
	return &Store{core: minio.Core{Client: client}, bucket: c.Bucket, prefix: c.Prefix}, nil
}

// Check verifies access by listing the first object of each bucket.
func (s *Store) Check(ctx context.Context) error {
	buckets, err := s.buckets(ctx)
	for _, bucket := range buckets {
		for object := range s.core.ListObjectsIter(ctx, bucket, minio.ListObjectsOptions{Prefix: s.prefix, Recursive: true, MaxKeys: 1}) {
			if object.Err != nil {
				return explain(object.Err, "list", bucket)
			}
			break
		}
	}
	return cmp.Or(err, ctx.Err())
}

// wholeServer reports whether the store covers all buckets of the server.
func (s *Store) wholeServer() bool { return s.bucket == "" }

func (s *Store) buckets(ctx context.Context) ([]string, error) {
	if !s.wholeServer() {
		return []string{s.bucket}, nil
	}
	found, err := s.core.ListBuckets(ctx)
	var all []string
	for _, b := range found {
		all = append(all, b.Name)
	}
	slices.Sort(all)
	return all, explain(err, "list", "the buckets")
}

// list yields the store's objects in one bucket, and stops after the first error.
func (s *Store) list(ctx context.Context, bucket string) iter.Seq2[minio.ObjectInfo, error] {
	return func(yield func(minio.ObjectInfo, error) bool) {
		for object := range s.core.ListObjectsIter(ctx, bucket, minio.ListObjectsOptions{Prefix: s.prefix, Recursive: true}) {
			if !yield(object, explain(object.Err, "list", bucket)) || object.Err != nil {
				return
			}
		}
		if err := ctx.Err(); err != nil { // minio-go's iterator stops silently on cancellation.
			yield(minio.ObjectInfo{}, err)
		}
	}
}

var advice = map[string]string{
	"NoSuchBucket":          `correct the store's option "bucket", or create the bucket`,
	"InvalidAccessKeyId":    "check the variable with the access key ID",
	"SignatureDoesNotMatch": "check the variable with the secret key",
	"AccessDenied":          "the credential needs permission to list, read, write and delete objects and their tags",
	"InvalidObjectState":    "the object is in an archive tier; restore it from that tier, or keep it outside the store's prefix",
	"PreconditionFailed":    "a client outside the environment changed the object during the copy",
}

func code(err error) string { return minio.ToErrorResponse(err).Code }

// explain wraps an error with the operation and a remedy. It omits the server's own message, which may quote the signed request.
func explain(err error, verb, what string) error {
	if err == nil {
		return nil
	}
	switch answer := minio.ToErrorResponse(err); {
	case answer.StatusCode == http.StatusServiceUnavailable:
		err = fmt.Errorf("%w: %.60s", ErrNotReady, answer.Code)
	case answer.Code != "":
		err = fmt.Errorf("the server returned %.60s: %s", answer.Code, cmp.Or(advice[answer.Code], "check the server's log"))
	default:
		err = explainConnection(err)
	}
	return fmt.Errorf("cannot %s %s: %w", verb, what, err)
}

func explainConnection(err error) error {
	if _, untrusted := errors.AsType[*tls.CertificateVerificationError](err); untrusted {
		return fmt.Errorf(`%w: set the store's option "ca" to a CA certificate file`, httptransport.WithoutURL(err))
	}
	if _, away := errors.AsType[*net.OpError](err); away {
		return fmt.Errorf("%w: %w", ErrNotReady, httptransport.WithoutURL(err))
	}
	return httptransport.WithoutURL(err)
}

// describe returns an object's name for use in messages.
func describe(bucket, key string) string { return fmt.Sprintf("%.150q", bucket+"/"+key) }
