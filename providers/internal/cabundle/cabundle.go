// Package cabundle parses the CA bundles that users provide. Unlike [x509.CertPool.AppendCertsFromPEM] it skips nothing, so that a pasted
// private key or a damaged certificate is reported instead of ignored.
package cabundle

import (
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
)

// Parse returns the certificates of a PEM bundle. Its errors call the bundle "it", and quote nothing but a block's type.
func Parse(bundle []byte) (*x509.CertPool, error) {
	pool, n := x509.NewCertPool(), 0
	for block, rest := pem.Decode(bundle); block != nil; block, rest = pem.Decode(rest) {
		n++
		if block.Type != "CERTIFICATE" {
			return nil, fmt.Errorf("it holds a %s, but may hold certificates only", block.Type)
		}
		certificate, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, fmt.Errorf("certificate %d cannot be read: %w", n, err)
		}
		pool.AddCert(certificate)
	}
	if n == 0 {
		return nil, errors.New("it holds no PEM certificate")
	}
	return pool, nil
}
