package oci

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote/transport"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// Limits on a registry's responses.
const (
	// RequestTimeout bounds each registry operation, including authentication.
	RequestTimeout = 10 * time.Second
	// pullTimeout bounds the download of a chart.
	pullTimeout = 50 * time.Second

	maxManifest = 4 << 20
	maxChart    = 20 << 20
)

// A Client reads OCI registries. The zero value reads public registries, over HTTPS only.
type Client struct {
	// Credentials holds the credentials by host. If it is nil, all access is anonymous.
	Credentials Credentials
	// Insecure lists the hosts, with port, that may use plain HTTP.
	Insecure []string
	// Charts caches pulled charts. May be nil.
	Charts *ChartCache
	// Transport is used for all requests. If it is nil, defaultTransport is used, which stops dialing an unresponsive host after five
	// seconds.
	Transport http.RoundTripper
	// Timeout of each operation. Zero means RequestTimeout.
	Timeout time.Duration
}

func (c Client) transport() http.RoundTripper {
	if c.Transport != nil {
		return c.Transport
	}
	return defaultTransport
}

func (c Client) timeout() time.Duration {
	if c.Timeout > 0 {
		return c.Timeout
	}
	return RequestTimeout
}

// repository parses a repository name. Only hosts in Insecure may use plain HTTP.
func (c Client) repository(repository string) (name.Repository, error) {
	repository = strings.TrimPrefix(repository, "oci://")
	repo, err := name.NewRepository(repository)
	if err != nil {
		return name.Repository{}, err
	}
	if listed(c.Insecure, repo.RegistryStr()) {
		return name.NewRepository(repository, name.Insecure)
	}
	return repo, nil
}

// A manifest is a manifest from a registry, with a verified digest.
type manifest struct {
	mediaType types.MediaType
	digest    v1.Hash
	body      []byte
}

// acceptManifests is the Accept header: OCI and Docker manifests and indexes.
var acceptManifests = strings.Join([]string{
	string(types.OCIImageIndex), string(types.OCIManifestSchema1),
	string(types.DockerManifestList), string(types.DockerManifestSchema2),
}, ",")

func (s *session) requestManifest(ctx context.Context, method string, repo name.Repository, reference string) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, method, s.base+"/v2/"+repo.RepositoryStr()+"/manifests/"+reference, nil)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Accept", acceptManifests)
	return s.http.Do(req)
}

// manifest reads the manifest of a tag or digest.
func (s *session) manifest(ctx context.Context, repo name.Repository, reference string) (*manifest, error) {
	res, err := s.requestManifest(ctx, http.MethodGet, repo, reference)
	if err != nil {
		return nil, err
	}
	defer func() { _ = res.Body.Close() }()
	if res.StatusCode == http.StatusNotFound {
		return nil, s.notFound(res)
	}
	if err := transport.CheckError(res, http.StatusOK); err != nil {
		return nil, err
	}
	body, err := io.ReadAll(res.Body)
	if err != nil {
		return nil, err
	}
	digest, _, err := v1.SHA256(bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	m := &manifest{mediaType: types.MediaType(mediaTypeOf(res.Header.Get("Content-Type"))), digest: digest, body: body}
	return m, m.check(reference, res.Header.Get("Docker-Content-Digest"))
}

// ErrAbsent means that the registry itself reported the manifest as missing.
var ErrAbsent = errors.New("the registry has no such version; push it, or correct the repository and version")

// ErrHidden wraps [ErrAbsent]. It is returned for a registry that responds identically for a missing repository and a private repository.
var ErrHidden = fmt.Errorf("%w; if the repository is private, check the pull secret's entry for it", ErrAbsent)

// notFound returns the error for a 404 response. The error is ErrAbsent only if the response came from the registry itself. A body that is
// not in the registry's error format, such as HTML, suggests an intermediate proxy.
func (s *session) notFound(res *http.Response) error {
	body, err := io.ReadAll(io.LimitReader(res.Body, 64<<10))
	if err != nil {
		return err
	}
	var structured struct {
		Errors []transport.Diagnostic `json:"errors"`
	}
	if body = bytes.TrimSpace(body); len(body) > 0 {
		if err := json.Unmarshal(body, &structured); err != nil || len(structured.Errors) == 0 {
			return errors.New("the registry returned 404 Not Found, but the response is not an OCI registry error")
		}
	}
	for _, d := range structured.Errors {
		switch d.Code {
		case transport.DeniedErrorCode, transport.UnauthorizedErrorCode, transport.TooManyRequestsErrorCode:
			return fmt.Errorf("the registry returned 404 Not Found with %s", d.Code)
		default:
		}
	}
	if res.Request.URL.Host != s.host {
		return fmt.Errorf("the registry redirects to %s, which returned 404 Not Found", res.Request.URL.Host)
	}
	return ErrAbsent
}

var errInvalidManifest = errors.New("the registry's response is not an image manifest")

// check verifies the manifest's format and digest.
func (m *manifest) check(reference, header string) error {
	if !m.mediaType.IsImage() && !m.mediaType.IsIndex() {
		return fmt.Errorf("%w but %q", errInvalidManifest, m.mediaType)
	}
	var head struct {
		SchemaVersion int            `json:"schemaVersion"`
		Config        *v1.Descriptor `json:"config"`
	}
	if err := json.Unmarshal(m.body, &head); err != nil || head.SchemaVersion != 2 {
		return errInvalidManifest
	}
	if m.mediaType.IsImage() && head.Config == nil {
		return errInvalidManifest
	}
	if strings.HasPrefix(reference, "sha256:") && reference != m.digest.String() {
		return fmt.Errorf("the registry served %s instead of %s", m.digest, reference)
	}
	if header != "" && header != m.digest.String() {
		return fmt.Errorf("the registry reported digest %s but served %s", header, m.digest)
	}
	return nil
}

func mediaTypeOf(contentType string) string {
	mediaType, _, _ := strings.Cut(contentType, ";")
	return strings.TrimSpace(mediaType)
}
