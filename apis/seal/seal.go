// Package seal encrypts and decrypts a context's credential, as armored age ciphertext for the platform's recipient.
//
// The plaintext names the tenant, the context, the server and the CA that the credential is for. A claim with ciphertext can therefore be
// committed to git: the ciphertext is rejected if it is copied into another tenant's claim, or used with another server URL. For a machine,
// the endpoint and the host keys replace the server and the CA.
package seal

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"filippo.io/age"
	"filippo.io/age/armor"
)

// longest is the maximum size of the plaintext, in bytes.
const longest = 64 << 10

// A Binding identifies the target that a credential may be used for.
type Binding struct {
	// Tenant is the name of the Tenant.
	Tenant string `json:"tenant"`
	// Context is the name of the Context.
	Context string `json:"context"`
	// Server is the API server's URL or the machine's endpoint, as in the claim.
	Server string `json:"server"`
	// CASHA256 is the hash of the CA bundle: see [CASHA256].
	CASHA256 string `json:"caSHA256,omitempty"`
	// HostKeysSHA256 replaces CASHA256 for a machine. See [ForMachine].
	HostKeysSHA256 string `json:"hostKeysSHA256,omitempty"`
}

// Plaintext is the data that is encrypted: a binding, and either a token or a PEM client certificate with its key.
type Plaintext struct {
	Binding
	Token string `json:"token,omitempty"`
	Cert  string `json:"cert,omitempty"`
	Key   string `json:"key,omitempty"`
	// CA of a docker daemon, used together with Cert and Key.
	CA string `json:"ca,omitempty"`
	// SSHKey is the private key for a machine with systemd. It replaces all other credential fields.
	SSHKey string `json:"sshKey,omitempty"`
}

// Data returns the credential under the keys that a Secret would have.
func (p Plaintext) Data() map[string][]byte {
	data := map[string][]byte{}
	for key, value := range map[string]string{"token": p.Token, "tls.crt": p.Cert, "tls.key": p.Key, "ca.crt": p.CA, "ssh-privatekey": p.SSHKey} {
		if value != "" {
			data[key] = []byte(value)
		}
	}
	return data
}

// ForMachine returns the binding of a machine's credential. The order of the host keys does not matter. A docker host has no host keys.
func ForMachine(tenant, context, endpoint string, hostKeys []string) Binding {
	keys := make([]string, len(hostKeys))
	for i, k := range hostKeys {
		keys[i] = strings.TrimSpace(k)
	}
	slices.Sort(keys)
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", keys))
	return Binding{Tenant: tenant, Context: context, Server: endpoint, HostKeysSHA256: hex.EncodeToString(sum[:])}
}

// CASHA256 returns the hex-encoded SHA-256 of the concatenated certificates in a PEM bundle. White space and comments between the
// certificates do not affect the result, but their order does.
func CASHA256(bundle []byte) (string, error) {
	h, n := sha256.New(), 0
	for block, rest := pem.Decode(bundle); block != nil; block, rest = pem.Decode(rest) {
		if block.Type == "CERTIFICATE" {
			h.Write(block.Bytes)
			n++
		}
	}
	if n == 0 {
		return "", errors.New("cannot hash the CA bundle: it contains no PEM certificate")
	}
	return hex.EncodeToString(h.Sum(nil)), nil
}

// NormalServer normalizes a server's URL for comparison. An https URL is converted to lower case, without a trailing slash or port 443.
func NormalServer(server string) string {
	server = strings.TrimSuffix(server, "/")
	if lower := strings.ToLower(server); strings.HasPrefix(lower, "https://") {
		return strings.TrimSuffix(lower, ":443")
	}
	return server
}

// Seal encrypts the plaintext to the recipients, and writes the armored ciphertext to dst.
func Seal(dst io.Writer, p Plaintext, to ...age.Recipient) error {
	if err := p.complete(); err != nil {
		return err
	}
	b, err := json.Marshal(p)
	if err != nil {
		return fmt.Errorf("cannot encode the credential: %w", err)
	}
	if len(b) > longest {
		return fmt.Errorf("cannot seal the credential: it is longer than %d bytes", longest)
	}
	a := armor.NewWriter(dst)
	w, err := age.Encrypt(a, to...)
	if err != nil {
		return fmt.Errorf("cannot encrypt the credential: %w", err)
	}
	_, err = w.Write(b)
	if err = errors.Join(err, w.Close(), a.Close()); err != nil {
		return fmt.Errorf("cannot write the ciphertext: %w", err)
	}
	return nil
}

// Open decrypts armored ciphertext and verifies that its binding matches want. Errors name the field that does not match, and never include
// a decrypted value.
func Open(ciphertext string, want Binding, with ...age.Identity) (Plaintext, error) {
	r, err := age.Decrypt(armor.NewReader(strings.NewReader(strings.TrimSpace(ciphertext)+"\n")), with...)
	if err != nil {
		if errors.As(err, new(*age.NoIdentityMatchError)) {
			return Plaintext{}, errors.New("the credential was not encrypted to this platform's recipient (its age public key)")
		}
		return Plaintext{}, errors.New("the value is not armored age ciphertext, or was truncated or modified")
	}
	b, err := io.ReadAll(io.LimitReader(r, longest+1))
	if err != nil {
		return Plaintext{}, errors.New("the ciphertext was truncated or modified")
	}
	if len(b) > longest {
		return Plaintext{}, fmt.Errorf("the decrypted credential is longer than %d bytes", longest)
	}
	return parse(b, want)
}

func parse(b []byte, want Binding) (Plaintext, error) {
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	var p Plaintext
	// Do not return the decoder's errors, because they quote the plaintext.
	if err := d.Decode(&p); err != nil || d.More() {
		return Plaintext{}, errors.New("the decrypted credential is not a JSON object with the fields tenant, context, server, caSHA256, and either token or cert and key")
	}
	if err := p.complete(); err != nil {
		return Plaintext{}, err
	}
	for _, f := range []struct {
		name       string
		have, want string
	}{
		{"tenant", p.Tenant, want.Tenant},
		{"context", p.Context, want.Context},
		{"server", NormalServer(p.Server), NormalServer(want.Server)},
		{"caSHA256", strings.ToLower(p.CASHA256), want.CASHA256},
		{"list of host keys", p.HostKeysSHA256, want.HostKeysSHA256},
	} {
		if f.have != f.want {
			return Plaintext{}, fmt.Errorf("the credential was sealed for another %s", f.name)
		}
	}
	return p, nil
}

// complete returns an error that names the first missing field, if any.
func (p Plaintext) complete() error {
	for _, f := range []struct{ name, value string }{
		{"tenant", p.Tenant}, {"context", p.Context}, {"server", p.Server}, {"caSHA256", cmp.Or(p.CASHA256, p.HostKeysSHA256)},
	} {
		if f.value == "" {
			return fmt.Errorf("the credential has no %s", f.name)
		}
	}
	if p.SSHKey != "" && len(p.Data()) == 1 {
		return nil
	}
	token, cert := p.Token != "", p.Cert != "" && p.Key != ""
	if token == cert || token && (p.Cert != "" || p.Key != "") {
		return errors.New("the credential needs either a token, or a cert and its key")
	}
	return nil
}
