package main

import (
	"crypto/x509"

	"golang.org/x/crypto/x509roots/fallback/bundle"
)

// setFallbackRoots makes TLS clients trust Mozilla's certificate authorities if the image has none. Importing x509roots/fallback would
// parse them at each start of the agent, including each readiness probe.
func setFallbackRoots() {
	pool := x509.NewCertPool()
	for root := range bundle.Roots() {
		if certificate, err := x509.ParseCertificate(root.Certificate); err == nil {
			pool.AddCertWithConstraint(certificate, root.Constraint)
		}
	}
	x509.SetFallbackRoots(pool)
}
