// Package signingkey manages the keys that sign tickets and reports, and the key that encrypts sessions. Gates and report receivers get
// only public keys.
package signingkey

import (
	"context"
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
)

// Private returns the key from a Secret in steading-system, and creates it on first use. The reader must be uncached.
func Private(ctx context.Context, from client.Reader, to client.Writer, secret string) (ed25519.PrivateKey, error) {
	s, err := ensure(ctx, from, to, secret, random)
	if err != nil {
		return nil, err
	}
	return ed25519.NewKeyFromSeed(s.Data[names.KeyField]), nil
}

// EnsureSessionKey creates the login service's session key, unless it exists.
//
// v0.5.0 derived that key from the ticket key. As long as the ticket key is the one that v0.5.0 created, the session key gets the
// derived value, so that existing sessions stay readable. From then on the two keys can be replaced separately.
func EnsureSessionKey(ctx context.Context, from client.Reader, to client.Writer) error {
	tickets, err := ensure(ctx, from, to, names.TicketKey, random)
	if err != nil {
		return err
	}
	generate := random
	if _, independent := tickets.Data[independentField]; !independent {
		generate = func() ([]byte, error) {
			return hkdf.Key(sha256.New, tickets.Data[names.KeyField], nil, "steading login sessions", ed25519.SeedSize)
		}
	}
	_, err = ensure(ctx, from, to, names.SessionKey, generate)
	return err
}

// independentField is the Secret entry that marks a key from which no other key is derived. Keys that v0.5.0 created do not have this
// entry.
const independentField = "independent"

func random() ([]byte, error) {
	key := make([]byte, ed25519.SeedSize)
	_, err := rand.Read(key)
	return key, err
}

func ensure(ctx context.Context, from client.Reader, to client.Writer, secret string, generate func() ([]byte, error)) (*corev1.Secret, error) {
	s := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: secret}}
	at := client.ObjectKeyFromObject(s)
	err := from.Get(ctx, at, s)
	if kerrors.IsNotFound(err) {
		key, failed := generate()
		if failed != nil {
			return nil, fmt.Errorf("cannot generate the key for the Secret %s: %w", at, failed)
		}
		s.Data = map[string][]byte{names.KeyField: key, independentField: []byte("true")}
		err = to.Create(ctx, s)
		if kerrors.IsAlreadyExists(err) {
			s = &corev1.Secret{}
			err = from.Get(ctx, at, s)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("cannot get the signing key from the Secret %s: %w", at, err)
	}
	if len(s.Data[names.KeyField]) != ed25519.SeedSize {
		return nil, fmt.Errorf("the Secret %s has no entry %s of %d bytes: delete the Secret to generate a new key", at, names.KeyField, ed25519.SeedSize)
	}
	return s, nil
}

// Public returns the public key that corresponds to [Private].
func Public(ctx context.Context, from client.Reader, to client.Writer, secret string) (ed25519.PublicKey, error) {
	key, err := Private(ctx, from, to, secret)
	if err != nil {
		return nil, err
	}
	return ed25519.PublicKey(key[ed25519.SeedSize:]), nil
}
