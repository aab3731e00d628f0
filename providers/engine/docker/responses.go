package docker

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"
)

// Limits on responses that are decoded in memory. A two-byte JSON value can decode to hundreds of bytes, so the number of values from an
// untrusted daemon is limited too.
const (
	maxResponse          = 16 << 20
	maxUntrustedResponse = 4 << 20
	maxUntrustedValues   = 1 << 15
)

func (o Options) bound(r *http.Response) {
	switch asked := r.Request.URL.Path; {
	case slices.Contains([]string{"archive", "build", "logs"}, path.Base(asked)):
	// These responses are streamed instead of decoded in memory, so they need no limit.
	case strings.HasSuffix(asked, "/images/create"), path.Base(asked) == "push": // Limit each progress message, not the whole stream.
		r.Body = &jsonBound{ReadCloser: r.Body, each: true}
	case o.Untrusted:
		r.Body = &jsonBound{ReadCloser: r.Body}
	default:
		r.Body = http.MaxBytesReader(nil, r.Body, maxResponse)
	}
}

// A jsonBound is a reader that fails once the JSON has too many bytes or too many values. It estimates the number of values by counting the
// commas outside strings.
type jsonBound struct {
	io.ReadCloser
	// each applies the limits to each top-level value of a stream, instead of to the whole stream.
	each bool

	size, commas, depth int
	quoted, escaped     bool
}

func (j *jsonBound) Read(p []byte) (int, error) {
	n, err := j.ReadCloser.Read(p)
	for _, c := range p[:n] {
		if j.scan(c); j.commas > maxUntrustedValues {
			return 0, fmt.Errorf("docker's response has more than %d values", maxUntrustedValues)
		}
		if j.size > maxUntrustedResponse {
			return 0, errors.New("docker's response is too large")
		}
	}
	return n, err
}

func (j *jsonBound) scan(c byte) {
	switch j.size++; {
	case j.escaped:
		j.escaped = false
	case c == '\\':
		j.escaped = true
	case c == '"':
		j.quoted = !j.quoted
	case j.quoted:
	case c == ',':
		j.commas++
	case c == '{' || c == '[':
		j.depth++
	case c == '}' || c == ']':
		if j.depth--; j.depth == 0 && j.each {
			j.size, j.commas = 0, 0
		}
	}
}
