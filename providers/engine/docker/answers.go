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

// Bounds on what is decoded in memory. A JSON value of two bytes can decode to hundreds, so an untrusted daemon's are counted too.
const (
	maxAnswer          = 16 << 20
	maxUntrustedAnswer = 4 << 20
	maxUntrustedValues = 1 << 15
)

func (o Options) bound(r *http.Response) {
	switch asked := r.Request.URL.Path; {
	case slices.Contains([]string{"archive", "build", "logs"}, path.Base(asked)):
	// These are streamed.
	case strings.HasSuffix(asked, "/images/create"), path.Base(asked) == "push": // Progress goes on for as long as they take.
		r.Body = &jsonBound{ReadCloser: r.Body, each: true}
	case o.Untrusted:
		r.Body = &jsonBound{ReadCloser: r.Body}
	default:
		r.Body = http.MaxBytesReader(nil, r.Body, maxAnswer)
	}
}

// A jsonBound fails once JSON has too many commas outside its strings, or too many bytes.
type jsonBound struct {
	io.ReadCloser
	// each applies the bounds to each value of a stream, and not to all together.
	each bool

	size, commas, depth int
	quoted, escaped     bool
}

func (j *jsonBound) Read(p []byte) (int, error) {
	n, err := j.ReadCloser.Read(p)
	for _, c := range p[:n] {
		if j.scan(c); j.commas > maxUntrustedValues {
			return 0, fmt.Errorf("docker's answer has more than %d values", maxUntrustedValues)
		}
		if j.size > maxUntrustedAnswer {
			return 0, errors.New("docker's answer is too large")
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
