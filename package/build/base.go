package build

import (
	"bytes"
	"encoding/pem"
	"fmt"

	"golang.org/x/crypto/x509roots/fallback/bundle"
)

const (
	// certificates is the path of the CA bundle in an image.
	certificates = "/etc/ssl/certs/ca-certificates.crt"
	// home is the home directory of the user that Steading's binaries run as.
	home = "/home/steading"
)

// baseEntries returns the few system files that a static binary needs.
func baseEntries() []entry {
	return []entry{
		{name: "etc/", mode: 0o755},
		{name: "etc/group", mode: 0o644, content: fmt.Appendf(nil, "root:x:0:\nsteading:x:%d:\n", nonRoot)},
		{name: "etc/passwd", mode: 0o644, content: fmt.Appendf(nil, "root:x:0:0:root:/:/sbin/nologin\nsteading:x:%[1]d:%[1]d:steading:%s:/sbin/nologin\n", nonRoot, home)},
		{name: "etc/ssl/", mode: 0o755},
		{name: "etc/ssl/certs/", mode: 0o755},
		{name: certificates[1:], mode: 0o644, content: authorities()},
		{name: "home/", mode: 0o755},
		{name: home[1:] + "/", mode: 0o750, owner: nonRoot},
		{name: "tmp/", mode: 0o1777},
	}
}

// authorities returns Mozilla's root CAs from Go's bundle. It omits roots with constraints, which a PEM file cannot express.
func authorities() []byte {
	b := &bytes.Buffer{}
	for root := range bundle.Roots() {
		if root.Constraint == nil {
			_ = pem.Encode(b, &pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate}) // Writing to a buffer cannot fail.
		}
	}
	return b.Bytes()
}
