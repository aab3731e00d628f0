package oci

import (
	"bytes"
	"errors"
	"io"
	"log"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	ggcr "github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/random"
)

// builtBlobs contains the blobs that a builder would serve.
type builtBlobs map[string][]byte

func (b builtBlobs) add(content []byte, _ error) string {
	digest, _, _ := v1.SHA256(bytes.NewReader(content))
	b[digest.String()] = content
	return digest.String()
}

func (b builtBlobs) open(digest string) (io.ReadCloser, error) {
	if b[digest] == nil {
		return nil, errors.New("no such blob")
	}
	return io.NopCloser(bytes.NewReader(b[digest])), nil
}

func TestAPushAcceptsOnlyACompleteImageOfABoundedSize(t *testing.T) {
	blobs := builtBlobs{}
	image, err := random.Image(1000, 1)
	if err != nil {
		t.Fatal(err)
	}
	layers, _ := image.Layers()
	compressed, _ := layers[0].Compressed()
	layer, config, manifest := blobs.add(io.ReadAll(compressed)), blobs.add(image.RawConfigFile()), blobs.add(image.RawManifest())
	inner := mutate.AppendManifests(empty.Index, mutate.IndexAddendum{Add: image})
	index, nested := blobs.add(inner.RawManifest()), blobs.add(mutate.AppendManifests(empty.Index, mutate.IndexAddendum{Add: inner}).RawManifest())

	for name, tc := range map[string]struct {
		digest, password, swapped, want string
		room                            int64
	}{
		"an image":            {digest: manifest},
		"an index":            {digest: index},
		"an index of indexes": {digest: nested, want: "is not an image"},
		"no manifest":         {digest: config, want: "is not an image"},
		"another manifest":    {digest: manifest, swapped: manifest, want: "is not an image"},
		"another layer":       {digest: manifest, swapped: layer, want: "digest"},
		"too large":           {digest: manifest, room: -9500, want: "more than 500 bytes"},
		"a wrong password":    {digest: manifest, password: "wrong", want: "spec.builds.pushSecretRef"},
	} {
		t.Run(name, func(t *testing.T) {
			inner := ggcr.New(ggcr.Logger(log.New(io.Discard, "", 0)))
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if _, password, _ := r.BasicAuth(); password != "secret" {
					w.Header().Set("WWW-Authenticate", `Basic realm="registry"`)
					w.WriteHeader(http.StatusUnauthorized)
					return
				}
				inner.ServeHTTP(w, r)
			}))
			defer server.Close()
			host, served := server.Listener.Addr().String(), maps.Clone(blobs)
			served[tc.swapped] = bytes.Repeat([]byte("x"), len(served[tc.swapped]))
			c := Client{Insecure: []string{host}, Credentials: Credentials{host: {Username: "builds", Password: "secret" + tc.password}}}
			err := c.Push(t.Context(), host+"/acme/web:1", Upload{Digest: tc.digest, Open: served.open, MaxSize: 10_000 + tc.room})
			got, _ := c.Digest(t.Context(), host+"/acme/web:1")
			if tc.want == "" && (err != nil || got != tc.digest) || tc.want != "" && (err == nil || got != "" || !strings.Contains(err.Error(), tc.want)) {
				t.Errorf("the tag has %q, and the error is %v; want %q", got, err, tc.want)
			}
		})
	}
}

// countedBlob reports when it is closed.
type countedBlob struct {
	io.Reader

	open *atomic.Int32
}

func (b countedBlob) Close() error { b.open.Add(-1); return nil }

func TestOnlyLargeBlobsAreReadSideBySide(t *testing.T) {
	server := httptest.NewServer(ggcr.New(ggcr.Logger(log.New(io.Discard, "", 0))))
	defer server.Close()
	for size, streamed := range map[int64]bool{1000: false, 2 * smallBlob: true} {
		blobs := builtBlobs{}
		image, _ := random.Image(size, 6)
		layers, _ := image.Layers()
		for _, layer := range layers {
			compressed, _ := layer.Compressed()
			blobs.add(io.ReadAll(compressed))
		}
		blobs.add(image.RawConfigFile())
		var open atomic.Int32
		u := Upload{Digest: blobs.add(image.RawManifest()), MaxSize: 1 << 30, Open: func(digest string) (io.ReadCloser, error) {
			if open.Add(1) > 1 && !streamed {
				t.Error("a small blob needs a second connection")
			}
			return countedBlob{bytes.NewReader(blobs[digest]), &open}, nil
		}}
		host := server.Listener.Addr().String()
		if err := (Client{Insecure: []string{host}}).Push(t.Context(), host+"/acme/web:1", u); err != nil {
			t.Errorf("layers of %d bytes: %v", size, err)
		}
	}
}
