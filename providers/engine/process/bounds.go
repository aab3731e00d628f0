package process

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path"

	"github.com/klauspost/compress/zstd"
)

// Limits on the parts of an image that the provider holds in memory. The image may come from a tenant.
const (
	maxManifest = 128 << 10
	maxConfig   = 4 << 20
	maxWindow   = 32 << 20
)

// smallManifests is a transport that limits the size of image manifests and indexes. Without it, go-containerregistry would decode up to
// 100 MiB.
type smallManifests struct{ next http.RoundTripper }

func (t smallManifests) RoundTrip(r *http.Request) (*http.Response, error) {
	first := r
	for first.Response != nil { // Find the original request: a redirect may lead to any path.
		first = first.Response.Request
	}
	answer, err := t.next.RoundTrip(r)
	if err != nil || path.Base(path.Dir(first.URL.Path)) != "manifests" {
		return answer, err
	}
	text, err := io.ReadAll(io.LimitReader(answer.Body, maxManifest+1))
	_ = answer.Body.Close()
	if err != nil {
		return nil, err
	}
	if len(text) > maxManifest {
		return nil, fmt.Errorf("the image manifest exceeds %d bytes", maxManifest)
	}
	answer.Body = io.NopCloser(bytes.NewReader(text))
	return answer, nil
}

// decompress returns a reader for the uncompressed content of a layer. It is used instead of go-containerregistry's decompression, which
// would allocate a zstd window of up to 512 MiB.
func decompress(blob io.Reader) (io.ReadCloser, error) {
	r := bufio.NewReader(blob)
	switch magic, err := r.Peek(4); {
	case err != nil && !errors.Is(err, io.EOF):
		return nil, err
	case bytes.HasPrefix(magic, []byte{0x1f, 0x8b}):
		return gzip.NewReader(r)
	case bytes.Equal(magic, []byte{0x28, 0xb5, 0x2f, 0xfd}):
		d, err := zstd.NewReader(r, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(maxWindow))
		if err != nil {
			return nil, err
		}
		return d.IOReadCloser(), nil
	default:
		return io.NopCloser(r), nil
	}
}
