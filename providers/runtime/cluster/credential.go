package cluster

import (
	"bytes"
	"crypto/tls"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/base64hint"
)

// Keys of a Secret that holds a credential.
const (
	keyToken = corev1.ServiceAccountTokenKey
	keyCert  = corev1.TLSCertKey
	keyKey   = corev1.TLSPrivateKeyKey
)

// A Credential is a bearer token, or a client certificate with its key. Printing it reveals no secret.
type Credential struct {
	token     string
	cert, key []byte
}

// String returns only the type of the credential.
func (c Credential) String() string {
	if c.token != "" {
		return "token"
	}
	return "client certificate"
}

// GoString returns the same text as String, so that %#v reveals no secret either.
func (c Credential) GoString() string { return c.String() }

func (c Credential) equal(o Credential) bool {
	return c.token == o.token && bytes.Equal(c.cert, o.cert) && bytes.Equal(c.key, o.key)
}

// data returns the credential as Secret data.
func (c Credential) data() map[string][]byte {
	if c.token != "" {
		return map[string][]byte{keyToken: []byte(c.token)}
	}
	return map[string][]byte{keyCert: c.cert, keyKey: c.key}
}

// credentialOf reads a credential out of a Secret's data. Errors name keys, never values.
func credentialOf(data map[string][]byte) (Credential, error) {
	if k := kubeconfigIn(data); k != "" {
		return Credential{}, problem(steading.ReasonCredentialMissing,
			"key %s contains a kubeconfig, which is not accepted because it can run commands and read files: copy its credential to the key %q, or to the keys %q and %q", k, keyToken, keyCert, keyKey)
	}
	token, cert, key := data[keyToken], data[keyCert], data[keyKey]
	switch {
	case len(token) > 0 && (len(cert) > 0 || len(key) > 0):
		return Credential{}, problem(steading.ReasonCredentialMissing, "the credential has both the key %q and the keys %q and %q: remove either the token or the certificate and its key", keyToken, keyCert, keyKey)
	case len(token) > 0:
		return NewToken(string(token))
	case len(cert) > 0 && len(key) > 0:
		return NewClientCertificate(cert, key)
	case len(cert) > 0:
		return Credential{}, problem(steading.ReasonCredentialMissing, "the credential has the key %s but not %s", keyCert, keyKey)
	case len(key) > 0:
		return Credential{}, problem(steading.ReasonCredentialMissing, "the credential has the key %s but not %s", keyKey, keyCert)
	}
	return Credential{}, problem(steading.ReasonCredentialMissing, "the credential has neither the key %q nor the keys %q and %q%s", keyToken, keyCert, keyKey, found(data))
}

// NewToken validates a bearer token and returns it as a Credential.
func NewToken(token string) (Credential, error) {
	token = strings.TrimPrefix(strings.TrimSpace(token), "Bearer ")
	if joined := strings.Join(strings.Fields(token), ""); joined != token && base64hint.Applies(joined) {
		return Credential{}, problem(steading.ReasonCredentialMissing, "the token is refused: %s", base64hint.Advice)
	}
	if !printable(token) {
		return Credential{}, problem(steading.ReasonCredentialMissing, "the value of the key %q is not a bearer token: a bearer token is printable ASCII without spaces and line breaks", keyToken)
	}
	return Credential{token: token}, nil
}

func printable(token string) bool {
	return token != "" && !strings.ContainsFunc(token, func(r rune) bool { return r <= ' ' || r > '~' })
}

// NewClientCertificate validates a PEM certificate and key and returns them as a Credential.
func NewClientCertificate(cert, key []byte) (Credential, error) {
	if _, err := tls.X509KeyPair(cert, key); err != nil {
		// The error is safe to report: crypto/tls quotes neither the certificate nor the key.
		return Credential{}, problem(steading.ReasonCredentialMissing, "%s and %s are not a certificate and its key: %s", keyCert, keyKey, err)
	}
	return Credential{cert: cert, key: key}, nil
}

// kubeconfigIn returns the first key that holds a kubeconfig, or "".
func kubeconfigIn(data map[string][]byte) string {
	for _, k := range sortedKeys(data) {
		if strings.Contains(strings.ToLower(k), "kubeconfig") || bytes.Contains(data[k], []byte("current-context")) && bytes.Contains(data[k], []byte("clusters")) {
			return k
		}
	}
	return ""
}

func found(data map[string][]byte) string {
	keys := sortedKeys(data)
	switch {
	case len(keys) == 0:
		return "; it is empty"
	case len(keys) > 5:
		return fmt.Sprintf("; it has %s and %d more", strings.Join(keys[:5], ", "), len(keys)-5)
	}
	return "; it has " + strings.Join(keys, ", ")
}

func sortedKeys(data map[string][]byte) []string {
	keys := make([]string, 0, len(data))
	for k := range data {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	return keys
}
