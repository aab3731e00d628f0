package cluster

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"io"
	"mime"
	"net"
	"net/http"
	"net/url"
	"strings"
	"syscall"

	authenticationv1 "k8s.io/api/authentication/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/version"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
	"github.com/steading-dev/steading/providers/internal/base64hint"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// maxResponseBytes limits a response body, in bytes.
const maxResponseBytes = 1 << 20

const anonymous = "system:anonymous"

// An answer holds the result of a successful probe.
type answer struct {
	version string
	user    string
	// cluster is the UID of the namespace kube-system, which distinguishes clusters that reuse a URL. It is empty if the credential may not
	// read that namespace.
	cluster types.UID
}

// probe fetches the credential's user name, and the cluster's version and UID.
func (e Endpoint) probe(ctx context.Context, c *http.Client) (answer, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	review := &authenticationv1.SelfSubjectReview{}
	review.APIVersion, review.Kind = "authentication.k8s.io/v1", "SelfSubjectReview"
	body, err := json.Marshal(review)
	if err != nil {
		return answer{}, err
	}
	if err := e.requestJSON(ctx, c, http.MethodPost, "/apis/authentication.k8s.io/v1/selfsubjectreviews", body, review); err != nil {
		return answer{}, err
	}
	user := review.Status.UserInfo.Username
	if review.Kind != "SelfSubjectReview" || user == "" {
		return answer{}, problem(steading.ReasonWrongAnswer, "the server responds, but not like a Kubernetes API server: check spec.server")
	}
	if user == anonymous {
		return answer{}, problem(steading.ReasonCredentialRefused, "the API server does not recognize the %s and treats it as anonymous (%s): provide a valid credential", e.Credential, anonymous)
	}
	v := &version.Info{}
	if err := e.requestJSON(ctx, c, http.MethodGet, "/version", nil, v); err != nil {
		return answer{}, err
	}
	if v.GitVersion == "" {
		return answer{}, problem(steading.ReasonWrongAnswer, "the server does not report a Kubernetes version: check spec.server")
	}
	cluster, err := e.identify(ctx, c)
	return answer{version: v.GitVersion, user: user, cluster: cluster}, err
}

// identify returns the UID of kube-system, or "" if the credential may not read it.
func (e Endpoint) identify(ctx context.Context, c *http.Client) (types.UID, error) {
	ns := &metav1.PartialObjectMetadata{}
	err := e.requestJSON(ctx, c, http.MethodGet, "/api/v1/namespaces/"+metav1.NamespaceSystem, nil, ns)
	if err != nil && problemOf(err).Reason == steading.ReasonTargetUnreachable {
		return "", err
	}
	return ns.UID, nil
}

func (e Endpoint) request(ctx context.Context, method, path string, body []byte) (*http.Request, error) {
	req, err := http.NewRequestWithContext(ctx, method, e.Server+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Accept", "application/json")
	req.Header.Set("User-Agent", userAgent)
	if body != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	if e.Credential.token != "" {
		req.Header.Set("Authorization", "Bearer "+e.Credential.token)
	}
	return req, nil
}

// requestJSON sends a request and decodes the JSON response.
func (e Endpoint) requestJSON(ctx context.Context, c *http.Client, method, path string, body []byte, into any) error {
	res, err := e.do(ctx, c, method, path, body)
	if err != nil {
		return e.failed(err)
	}
	defer res.Body.Close() //nolint:errcheck // By then the body has been read, or is not needed.
	b, err := io.ReadAll(io.LimitReader(res.Body, maxResponseBytes))
	if err != nil {
		return e.failed(err)
	}
	if err := e.checkResponse(res, b); err != nil {
		return err
	}
	if err := json.Unmarshal(b, into); err != nil {
		return problem(steading.ReasonWrongAnswer, "the server's response is not a Kubernetes API response: check spec.server")
	}
	return nil
}

// do sends a request, and retries if the connection is reset. A server that rejects a client certificate sends a TLS alert and closes the
// connection. The client's write can fail before the alert is read, so a retry is needed to get the real error.
func (e Endpoint) do(ctx context.Context, c *http.Client, method, path string, body []byte) (res *http.Response, err error) {
	for range 5 {
		req, rerr := e.request(ctx, method, path, body)
		if rerr != nil {
			return nil, rerr
		}
		res, err = c.Do(req)
		if !brokenOff(err) {
			break
		}
	}
	return res, err
}

// brokenOff reports whether the connection closed before a response. The HTTP/2 error is unexported, so its text is matched.
func brokenOff(err error) bool {
	return errors.Is(err, syscall.EPIPE) || errors.Is(err, syscall.ECONNRESET) ||
		(err != nil && strings.Contains(err.Error(), "http2: client conn could not be established"))
}

// checkResponse maps an unexpected status or content type to an UnreachedError.
func (e Endpoint) checkResponse(res *http.Response, body []byte) error {
	said := struct {
		Message string `json:"message"`
	}{}
	speaks := isJSON(res) && json.Unmarshal(body, &said) == nil
	switch code := res.StatusCode; {
	case code == http.StatusUnauthorized && base64hint.Applies(e.Credential.token):
		return problem(steading.ReasonCredentialRefused, "the API server refuses the token (401 Unauthorized): %s", base64hint.Advice)
	case code == http.StatusUnauthorized:
		return problem(steading.ReasonCredentialRefused, "the API server refuses the %s (401 Unauthorized): the credential is wrong, has expired or was revoked", e.Credential)
	case code >= 500 || code == http.StatusTooManyRequests:
		return problem(steading.ReasonTargetUnreachable, "the API server is currently unavailable (%d %s)", code, http.StatusText(code))
	case !speaks:
		return problem(steading.ReasonWrongAnswer, "the server returned %s (%d), which is not a Kubernetes API response: check spec.server", kindOf(res), code)
	case code == http.StatusForbidden:
		return problem(steading.ReasonCredentialRefused, "the API server does not allow the %s to create a SelfSubjectReview (403 Forbidden): %s", e.Credential, framework.CleanMessage(said.Message))
	case code == http.StatusNotFound:
		return problem(steading.ReasonWrongAnswer, "the server does not serve SelfSubjectReview, so it is too old or is not an API server: check spec.server, or upgrade the cluster to Kubernetes 1.30 or newer")
	case code >= 300:
		return problem(steading.ReasonWrongAnswer, "the server returned %d %s: check spec.server", code, http.StatusText(code))
	}
	return nil
}

func isJSON(res *http.Response) bool {
	t, _, err := mime.ParseMediaType(res.Header.Get("Content-Type"))
	return err == nil && t == "application/json"
}

func kindOf(res *http.Response) string {
	t, _, err := mime.ParseMediaType(res.Header.Get("Content-Type"))
	switch {
	case err != nil:
		return "content of unknown type"
	case t == "text/html":
		return "a web page"
	}
	return t
}

// failed maps a transport error to an UnreachedError whose message is stable across retries.
func (e Endpoint) failed(err error) error {
	var (
		known     *UnreachedError
		redirect  *clusterclient.RedirectError
		refused   *addressfilter.RefusedError
		remote    *net.OpError
		record    tls.RecordHeaderError
		dns       *net.DNSError
		malformed *net.AddrError
		timeout   net.Error
		wrapping  *url.Error
	)
	switch {
	case errors.As(err, &known):
		return known
	case errors.As(err, &redirect):
		return problem(steading.ReasonWrongAnswer, "%s: set spec.server to the API server's own URL", redirect)
	case errors.As(err, &refused):
		return problem(steading.ReasonAddressRefused, "%s", refused)
	case errors.As(err, new(*tls.CertificateVerificationError)):
		return problem(steading.ReasonCAMismatch, "%s", unverified(err))
	case errors.As(err, &remote) && remote.Op == "remote error" && strings.Contains(remote.Err.Error(), "certificate"):
		// The server sent a TLS alert about the client certificate. The alert's type is not exported, so its text is matched.
		return problem(steading.ReasonCredentialRefused, "the server refuses the %s during the TLS handshake (%s)", e.Credential, remote.Err)
	case errors.As(err, &record), strings.Contains(err.Error(), "server gave HTTP response to HTTPS client"):
		return problem(steading.ReasonWrongAnswer, "the server does not use TLS: check spec.server")
	case errors.As(err, &malformed):
		return problem(steading.ReasonWrongAnswer, "%s is not a valid host and port (%s): set spec.server to https://host:port", malformed.Addr, malformed.Err)
	case errors.As(err, &dns):
		return problem(steading.ReasonTargetUnreachable, "the hostname %s does not resolve: check spec.server", dns.Name)
	case errors.Is(err, context.DeadlineExceeded), errors.As(err, &timeout) && timeout.Timeout():
		return problem(steading.ReasonTargetUnreachable, "the API server does not respond within %s", requestTimeout)
	case errors.As(err, &wrapping):
		err = wrapping.Err
	}
	return problem(steading.ReasonTargetUnreachable, "the API server does not respond: %s", framework.CleanMessage(err.Error()))
}

// unverified explains why the server's certificate was rejected.
func unverified(err error) string {
	var (
		host    x509.HostnameError
		invalid x509.CertificateInvalidError
	)
	switch {
	case errors.As(err, &host):
		return "the API server's certificate is not for the host in spec.server: " + host.Error()
	case errors.As(err, &invalid) && invalid.Reason == x509.Expired:
		return "the API server's certificate has expired or is not valid yet"
	case errors.As(err, new(x509.UnknownAuthorityError)):
		return "the API server's certificate was not signed by spec.caBundle: set spec.caBundle to the cluster's CA; if the CA is correct, a different server is responding at spec.server"
	}
	return "the API server's certificate cannot be verified by spec.caBundle: " + framework.CleanMessage(err.Error())
}
