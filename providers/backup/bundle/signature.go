package bundle

import (
	"bytes"
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"errors"
	"slices"
)

const algorithm = "ed25519"

type signature struct {
	Algorithm string `json:"algorithm"`
	PublicKey []byte `json:"publicKey"`
	Signature []byte `json:"signature"`
}

// signed returns the bytes to sign for a manifest. The prefix prevents the signature from being valid for anything else.
func signed(manifest []byte) []byte {
	return append([]byte("steading bundle manifest v1\n"), manifest...)
}

func (k *Keys) sign(manifest []byte) ([]byte, error) {
	if k.Signer == nil {
		return nil, errors.New("cannot sign the manifest: there is no signing key")
	}
	return json.Marshal(signature{algorithm, k.public(), ed25519.Sign(k.Signer, signed(manifest))})
}

func (k *Keys) verify(manifest, file []byte) error {
	var s signature
	if err := json.Unmarshal(file, &s); err != nil || s.Algorithm != algorithm || len(s.PublicKey) != ed25519.PublicKeySize {
		return refuse(BadSignature, "%s holds no Ed25519 signature", signatureFile)
	}
	if !ed25519.Verify(s.PublicKey, signed(manifest), s.Signature) {
		return refuse(BadSignature, "the signature does not match the manifest: one of them was changed")
	}
	signer := func(key ed25519.PublicKey) bool { return bytes.Equal(key, s.PublicKey) }
	if !signer(k.public()) && !slices.ContainsFunc(k.Trusted, signer) {
		return refuse(UnknownSigner, "the bundle is signed by the unknown key %s: if you trust this key, add it to %s",
			base64.StdEncoding.EncodeToString(s.PublicKey), TrustedKeysEntry)
	}
	return nil
}
