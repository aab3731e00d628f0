package dailyreport

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/steading-dev/steading/apis/report"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/cabundle"
)

// timeout is how long the receiver has to respond. It is shorter than firstRetry.
const timeout = 30 * time.Second

// post sends a report. It returns the HTTP status, if there was a response, and an error unless the status is 2xx. It ignores the response
// body.
func post(ctx context.Context, to v1alpha1.ReportSettings, sent *v1alpha1.SentReport) (int, error) {
	trust := &tls.Config{MinVersion: tls.VersionTLS12}
	if to.CABundle != "" {
		var err error
		if trust.RootCAs, err = cabundle.Parse([]byte(to.CABundle)); err != nil {
			return 0, fmt.Errorf("cannot use spec.report.caBundle: %w", err)
		}
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, to.URL, strings.NewReader(sent.Body))
	if err != nil || request.URL.Scheme != "https" {
		return 0, errors.New("spec.report.url is not an https URL: use the form https://host/path")
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("User-Agent", "steading")
	request.Header.Set(report.HeaderSignature, sent.Signature)
	request.Header.Set(report.HeaderKeyID, sent.KeyID)
	client := &http.Client{
		Timeout:       timeout,
		Transport:     &http.Transport{Proxy: http.ProxyFromEnvironment, TLSClientConfig: trust, DisableKeepAlives: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	answer, err := client.Do(request)
	if errors.As(err, &x509.UnknownAuthorityError{}) {
		return 0, errors.New("the receiver's certificate is from an unknown authority: put that authority's certificate in spec.report.caBundle")
	}
	if err != nil {
		return 0, fmt.Errorf("cannot reach the receiver: %w", err)
	}
	_ = answer.Body.Close()
	switch code := answer.StatusCode; code / 100 {
	case 2:
		return code, nil
	case 3:
		return code, errors.New("the receiver returned a redirect, which is not followed: set spec.report.url to the final URL")
	default:
		return code, fmt.Errorf("the receiver returned %d %s", code, http.StatusText(code))
	}
}
