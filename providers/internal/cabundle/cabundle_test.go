package cabundle

import (
	"encoding/pem"
	"strings"
	"testing"

	"k8s.io/client-go/util/cert"
)

func TestParseRejectsABundleWithAnyInvalidEntry(t *testing.T) {
	good, key, err := cert.GenerateSelfSignedCertKey("example.com", nil, nil) // A certificate and its CA.
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Parse(good); err != nil {
		t.Errorf("two certificates: %v", err)
	}
	damaged := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: []byte("damaged")})
	for want, bundle := range map[string]string{
		"it holds no PEM certificate":  "/etc/ssl/ca.crt",
		"it holds a RSA PRIVATE KEY":   string(good) + string(key),
		"certificate 3 cannot be read": string(good) + string(damaged),
	} {
		if _, err := Parse([]byte(bundle)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
