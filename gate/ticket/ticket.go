// Package ticket signs and verifies the credentials that identify a visitor to a gate. All of them are JSON Web Tokens.
package ticket

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/go-jose/go-jose/v4"
)

// Life is how long a ticket can be redeemed. It allows time to click a link, and for clock skew.
const Life = 2 * time.Minute

// A Kind is the purpose of a [Pass]. A credential of one kind is never accepted as another.
type Kind string

// Kinds of credentials.
const (
	// Ticket travels in a URL, and is exchanged once for a Session.
	Ticket Kind = "ticket"
	// Session is a cookie of one host. The gate signs it with its own key.
	Session Kind = "session"
	// Referral travels in a request's body from one host of an environment to another, and is exchanged for a Session there. The gate
	// signs it with its own key.
	Referral Kind = "referral"
	// Token is sent in a header, and is valid for all hosts of one environment.
	Token Kind = "token"
)

// Reasons for rejecting a credential.
var (
	ErrInvalid   = errors.New("the credential was not issued by this platform, or was modified")
	ErrExpired   = errors.New("the credential has expired")
	ErrElsewhere = errors.New("the credential was issued for another URL")
	ErrRevoked   = errors.New("the user has signed out, or their access was revoked")
)

// A Visitor is a signed-in user.
type Visitor struct {
	// User is the user's name at the API server.
	User  string `json:"sub"`
	Email string `json:"email,omitempty"`
	// Groups contains only the user's groups that give access to the environment, as an owner or as a team member.
	Groups []string `json:"groups,omitempty"`
	// Guest is true for a user who is not an owner, but whom RBAC gives access to the environment, such as an operator.
	Guest bool `json:"guest,omitempty"`
}

// An Origin identifies the session or the Account that a credential depends on. It is copied unchanged when one credential is exchanged for
// another.
type Origin struct {
	// OriginID is the ID of a session or of an Account. It is empty for a user without an Account.
	OriginID string `json:"sid,omitempty"`
	// IssuedAt is when the issuer checked OriginID.
	IssuedAt int64 `json:"iat,omitempty"`
}

// A Pass is a credential that admits a visitor to one environment. Times are seconds since 1970.
type Pass struct {
	Visitor
	Origin
	Kind Kind `json:"kind"`
	// Environment is the UID of the composite.
	Environment string `json:"aud"`
	// Host is the hostname for which the credential is valid. It is empty for the kind Token, which is valid for all hosts of the
	// environment.
	Host    string `json:"host,omitempty"`
	Expires int64  `json:"exp"`

	// ID of a ticket, which a gate uses to reject a second use.
	ID string `json:"jti,omitempty"`
	// Browser is the [Digest] of a cookie of the browser that began the sign-in. It is empty in a link from the plugin.
	Browser string `json:"browser,omitempty"`
	// Path, with its query, is where the browser goes next.
	Path string `json:"path,omitempty"`
	// SessionEnds is when the session from a ticket or a referral expires.
	SessionEnds int64 `json:"until,omitempty"`
	// Hosts is the [Digest] of all hosts at which the browser was signed in together with this session.
	Hosts string `json:"hosts,omitempty"`
}

// Sign signs a ticket or a token with the platform's key.
func (p *Pass) Sign(key ed25519.PrivateKey) (string, error) { return p.sign(jose.EdDSA, key) }

// Seal signs a session or a referral with a gate's secret.
func (p *Pass) Seal(secret []byte) (string, error) { return p.sign(jose.HS256, secret) }

func (p *Pass) sign(algorithm jose.SignatureAlgorithm, key any) (string, error) {
	payload, err := json.Marshal(p)
	if err != nil {
		return "", err
	}
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: algorithm, Key: key}, nil)
	if err != nil {
		return "", fmt.Errorf("cannot sign a %s: %w", p.Kind, err)
	}
	signed, err := signer.Sign(payload)
	if err != nil {
		return "", fmt.Errorf("cannot sign a %s: %w", p.Kind, err)
	}
	return signed.CompactSerialize()
}

// Verify checks the signature of a credential that [Pass.Sign] produced, and decodes it. The caller must then call [Pass.Check] on the
// result.
func Verify(text string, key ed25519.PublicKey) (*Pass, error) {
	if len(key) != ed25519.PublicKeySize {
		return nil, ErrInvalid
	}
	return verify(text, jose.EdDSA, key)
}

// Unseal checks the signature of a credential that [Pass.Seal] produced, and decodes it. The caller must then call [Pass.Check] on the
// result.
func Unseal(text string, secret []byte) (*Pass, error) { return verify(text, jose.HS256, secret) }

func verify(text string, algorithm jose.SignatureAlgorithm, key any) (*Pass, error) {
	signed, err := jose.ParseSignedCompact(text, []jose.SignatureAlgorithm{algorithm})
	if err != nil {
		return nil, ErrInvalid
	}
	payload, err := signed.Verify(key)
	p := &Pass{}
	if err != nil || json.Unmarshal(payload, p) != nil || p.User == "" {
		return nil, ErrInvalid
	}
	return p, nil
}

// Check returns an error unless the credential has the given kind, is for the environment and the host, and has not expired.
func (p *Pass) Check(kind Kind, environment, host string) error {
	switch {
	case p.Kind != kind:
		return fmt.Errorf("the credential is a %s, not a %s", p.Kind, kind)
	case p.Environment != environment, kind != Token && p.Host != host:
		return ErrElsewhere
	case time.Now().Unix() >= p.Expires:
		return ErrExpired
	}
	return nil
}

// Digest returns a hash that identifies a secret value in a URL without revealing it.
func Digest(value string) string {
	sum := sha256.Sum256([]byte(value))
	return base64.RawURLEncoding.EncodeToString(sum[:16])
}
