// Package s3rules is a proxy in front of a real S3 server. It rejects the requests that AWS and Scaleway reject, but that the local test
// servers accept. Requests must have the bucket in their path.
package s3rules

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httputil"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// Rules configures which requests a bucket rejects. The zero value behaves like AWS, with all permissions and no object lock.
type Rules struct {
	// Allowed are the actions of the credential's policy, such as s3:GetObject. Nil allows all.
	Allowed []string
	// ListsPrefixOnly simulates a policy whose s3:ListBucket has a condition on the prefix. A request for a missing object is then denied.
	ListsPrefixOnly bool
	// MaxParts is the maximum number of parts of an upload. Default: 10,000.
	MaxParts int
	// DefaultRetention simulates a bucket with a default retention period, which requires a checksum with each part.
	DefaultRetention bool
	// UnsignedMD5 accepts a checksum that is not signed, as most servers other than AWS do.
	UnsignedMD5 bool
}

// A Proxy forwards the S3 requests that comply with its Rules, and rejects the others.
type Proxy struct {
	rules Rules
	next  *httputil.ReverseProxy
	ended sync.Map
}

// New returns a proxy for the S3 server at a URL. The proxy does not change the Host header, because that header is signed.
func New(server *url.URL, rules Rules) *Proxy {
	p := &Proxy{rules: rules, next: httputil.NewSingleHostReverseProxy(server)}
	p.next.ModifyResponse = func(r *http.Response) error {
		if rules.ListsPrefixOnly && r.StatusCode == http.StatusNotFound && actionOf(r.Request) == "s3:GetObject" {
			_ = r.Body.Close()
			r.StatusCode, r.Body, r.ContentLength = http.StatusForbidden, io.NopCloser(strings.NewReader(errorBody("AccessDenied"))), -1
			r.Header.Del("Content-Length")
		}
		return nil
	}
	return p
}

// Expire expires a temporary credential, and with it the URLs that it has signed.
func (p *Proxy) Expire(accessKeyID string) { p.ended.Store(accessKeyID, true) }

func (p *Proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	status, code := p.judge(r)
	if code == "" {
		p.next.ServeHTTP(w, r)
		return
	}
	_, _ = io.Copy(io.Discard, r.Body)
	w.WriteHeader(status)
	_, _ = io.WriteString(w, errorBody(code))
}

func errorBody(code string) string {
	return fmt.Sprintf("<Error><Code>%s</Code><Message>refused</Message></Error>", code)
}

func (p *Proxy) judge(r *http.Request) (status int, code string) {
	query := r.URL.Query()
	signer, _, _ := strings.Cut(query.Get("X-Amz-Credential"), "/")
	_, ended := p.ended.Load(signer)
	part, _ := strconv.Atoi(query.Get("partNumber"))
	hasMD5 := r.Header.Get("Content-MD5") != ""
	signed := query.Get("X-Amz-SignedHeaders") + r.Header.Get("Authorization")
	locks := r.Header.Get("X-Amz-Object-Lock-Mode") != ""
	switch {
	case ended:
		return http.StatusBadRequest, "ExpiredToken"
	case hasMD5 && !p.rules.UnsignedMD5 && !strings.Contains(signed, "content-md5"):
		return http.StatusForbidden, "AccessDenied"
	case !p.allows(actionOf(r)), locks && !p.allows("s3:PutObjectRetention"):
		return http.StatusForbidden, "AccessDenied"
	case part > 10_000 || p.rules.MaxParts > 0 && part > p.rules.MaxParts:
		return http.StatusBadRequest, "InvalidArgument"
	case r.Method == http.MethodPut && (p.rules.DefaultRetention || locks) && !hasMD5:
		return http.StatusBadRequest, "InvalidRequest"
	default:
		return 0, ""
	}
}

func (p *Proxy) allows(action string) bool {
	return p.rules.Allowed == nil || slices.Contains(p.rules.Allowed, action)
}

// actionOf returns the action that IAM checks for a request.
func actionOf(r *http.Request) string {
	query, ofBucket := r.URL.Query(), !strings.Contains(strings.Trim(r.URL.Path, "/"), "/")
	switch {
	case query.Has("object-lock"):
		return "s3:GetBucketObjectLockConfiguration"
	case query.Has("retention"):
		return "s3:PutObjectRetention"
	case ofBucket && query.Has("uploads"):
		return "s3:ListBucketMultipartUploads"
	case ofBucket:
		return "s3:ListBucket"
	case query.Has("uploadId") && r.Method == http.MethodGet:
		return "s3:ListMultipartUploadParts"
	case query.Has("uploadId") && r.Method == http.MethodDelete:
		return "s3:AbortMultipartUpload"
	case r.Method == http.MethodDelete:
		return "s3:DeleteObject"
	case r.Method == http.MethodGet || r.Method == http.MethodHead:
		return "s3:GetObject"
	default:
		return "s3:PutObject"
	}
}
