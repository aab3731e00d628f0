//go:build node

package upgrade

import (
	"bytes"
	"crypto/rand"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/steading-dev/steading/local/s3"
	"github.com/steading-dev/steading/local/toolchain"
	"github.com/steading-dev/steading/package/build"
)

// partSize is the smallest size of a part that S3 allows.
const partSize = 5 << 20

// objectStore is the scenario of the built-in object store's files. Each version's server runs on the same directory.
type objectStore struct {
	dir     string
	objects map[string]storedObject
}

type storedObject struct {
	content []byte
	etag    string
}

func (s *objectStore) create(t *testing.T, release version) {
	s.objects = map[string]storedObject{}
	store := s.start(t, release)
	s.put(t, store, "globex/small", 100)
	s.put(t, store, "globex/in/two/parts", partSize+100)
}

func (s *objectStore) check(t *testing.T, installed version) {
	s.wantObjects(t, s.start(t, installed))
}

// change replaces one of the release's objects, and deletes the other.
func (s *objectStore) change(t *testing.T, ours version) {
	store := s.start(t, ours)
	s.put(t, store, "globex/small", partSize+200)
	must(t, store.RemoveObject(t.Context(), store.bucket, "globex/in/two/parts", minio.RemoveObjectOptions{}))
	delete(s.objects, "globex/in/two/parts")
	s.wantObjects(t, store)
}

type storeClient struct {
	*minio.Client
	bucket string
}

// start runs a version's server until the end of the test.
func (s *objectStore) start(t *testing.T, v version) storeClient {
	t.Helper()
	o := s3.Options{Dir: s.dir}
	if v.tree == oldTree {
		binary, err := build.Options{RepoDir: oldTree, BuildFlags: toolchain.BuildFlags()}.Binary(t.Context(), "./package/images/store")
		must(t, err)
		o.Binary = filepath.Join(t.TempDir(), "store")
		must(t, os.WriteFile(o.Binary, binary, 0o700))
	}
	server, err := s3.Start(t.Context(), o)
	must(t, err)
	t.Cleanup(server.Stop)
	client, err := minio.New(strings.TrimPrefix(server.Endpoint, "http://"), &minio.Options{
		Creds: credentials.NewStaticV4(server.AccessKeyID, server.SecretAccessKey, ""), Region: server.Region,
	})
	must(t, err)
	return storeClient{Client: client, bucket: server.Bucket}
}

func (s *objectStore) put(t *testing.T, store storeClient, key string, size int64) {
	t.Helper()
	content := make([]byte, size)
	_, err := rand.Read(content)
	must(t, err)
	upload, err := store.PutObject(t.Context(), store.bucket, key, bytes.NewReader(content), size, minio.PutObjectOptions{PartSize: partSize})
	must(t, err)
	s.objects[key] = storedObject{content: content, etag: upload.ETag}
}

func (s *objectStore) wantObjects(t *testing.T, store storeClient) {
	t.Helper()
	listed := 0
	for info := range store.ListObjects(t.Context(), store.bucket, minio.ListObjectsOptions{Recursive: true}) {
		must(t, info.Err)
		listed++
		object, err := store.GetObject(t.Context(), store.bucket, info.Key, minio.GetObjectOptions{})
		must(t, err)
		content, err := io.ReadAll(object)
		must(t, err)
		must(t, object.Close())
		if want := s.objects[info.Key]; !bytes.Equal(content, want.content) || info.ETag != want.etag {
			t.Errorf("%s has %d bytes and the ETag %s, want the %d uploaded bytes and %s", info.Key, len(content), info.ETag, len(want.content), want.etag)
		}
	}
	if listed != len(s.objects) {
		t.Errorf("the store lists %d objects, want %d", listed, len(s.objects))
	}
}
