package egress

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"time"
)

// An authority issues the certificates that the proxy presents for inspected hosts.
type authority struct {
	ca tls.Certificate
	// key is the private key of all issued certificates.
	key *ecdsa.PrivateKey
}

// parseAuthority reads a CA's certificate and private key from PEM.
func parseAuthority(pem string) (*authority, error) {
	ca, err := tls.X509KeyPair([]byte(pem), []byte(pem))
	if err != nil {
		return nil, err
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	return &authority{ca: ca, key: key}, err
}

// serverConfig returns the TLS settings for one connection to a host. Each connection gets a new certificate: signing costs less than the
// handshake, and a cache would grow with the names below a wildcard.
func (a *authority) serverConfig(host string) *tls.Config {
	issue := func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
		now := time.Now()
		der, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{
			Subject: pkix.Name{Organization: []string{"Steading egress proxy"}}, DNSNames: []string{host},
			NotBefore: now.Add(-time.Hour), NotAfter: now.Add(24 * time.Hour), // The nodes' clocks may differ.
			KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		}, a.ca.Leaf, a.key.Public(), a.ca.PrivateKey)
		return &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: a.key}, err
	}
	return &tls.Config{MinVersion: tls.VersionTLS12, NextProtos: []string{"h2", "http/1.1"}, SessionTicketsDisabled: true, GetCertificate: issue}
}
