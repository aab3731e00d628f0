package installation

import (
	"crypto/rand"
	"encoding/base64"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/test/fakes/s3memory"
)

// An S3 server has one bucket, and accepts one access key ID. It checks no signatures.
type S3 struct {
	*s3memory.Bucket
	// URL is the bucket's URL in the form of --bucket.
	URL string

	keyID atomic.Pointer[string]
}

// NewS3 starts a server.
func NewS3(t *testing.T) *S3 {
	t.Helper()
	s := &S3{Bucket: s3memory.Start(t, nil)}
	s.Rotate()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { serveS3(w, r, s.Bucket, s.KeyID()) }))
	t.Cleanup(server.Close)
	s.URL = server.URL + "/" + s3memory.Name
	return s
}

// KeyID returns the access key ID that the server accepts.
func (s *S3) KeyID() string { return *s.keyID.Load() }

// Rotate revokes the access key, and creates another one.
func (s *S3) Rotate() { s.keyID.Store(new(rand.Text())) }

func serveS3(w http.ResponseWriter, r *http.Request, b *s3memory.Bucket, keyID string) {
	if !strings.Contains(r.Header.Get("Authorization")+"="+r.URL.Query().Get("X-Amz-Credential"), "="+keyID+"/") {
		w.WriteHeader(http.StatusForbidden)
		_, _ = io.WriteString(w, "<Error><Code>InvalidAccessKeyId</Code></Error>")
		return
	}
	b.ServeHTTP(w, r)
}

// serveStore serves the volume of the object store while its pod runs, and returns the store's URL.
func (c *Cluster) serveStore() string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c.mu.Lock()
		disk, running := c.disks[text(c.objects[StoreClaim], "spec", "volumeName")], c.objects[StorePod] != nil
		keyID, err := base64.StdEncoding.DecodeString(text(c.objects[Secret(names.ObjectStore)], "data", "accessKeyID"))
		c.mu.Unlock()
		if err != nil || !running {
			http.Error(w, "the object store is not running", http.StatusBadRequest)
			return
		}
		serveS3(w, r, disk, string(keyID))
	}))
	c.t.Cleanup(server.Close)
	return server.URL
}
