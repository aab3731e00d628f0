// Package signingkey manages the keys that sign tickets, reports and Helm's records, and the key that encrypts sessions. Gates and report
// receivers get only public keys.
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
	s, err := ensure(ctx, from, to, secret)
	if err != nil {
		return nil, err
	}
	return ed25519.NewKeyFromSeed(s.Data[names.KeyField]), nil
}

// EnsureSessionKey creates the login service's session key, unless it exists.
func EnsureSessionKey(ctx context.Context, from client.Reader, to client.Writer) error {
	_, err := ensure(ctx, from, to, names.SessionKey)
	return err
}

// ForRecords returns the key that signs Helm's records. It is derived from the ticket key, and is replaced with it. That does no harm,
// because each Release then signs its records again.
func ForRecords(ctx context.Context, from client.Reader, to client.Writer) ([]byte, error) {
	tickets, err := ensure(ctx, from, to, names.TicketKey)
	if err != nil {
		return nil, err
	}
	return hkdf.Key(sha256.New, tickets.Data[names.KeyField], nil, "steading helm records", sha256.Size)
}

// independentField is the Secret entry that keeps v0.10.0 from deriving the session key from the ticket key after a rollback. Remove it in
// v0.12.0.
const independentField = "independent"

func ensure(ctx context.Context, from client.Reader, to client.Writer, secret string) (*corev1.Secret, error) {
	s := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: secret}}
	at := client.ObjectKeyFromObject(s)
	err := from.Get(ctx, at, s)
	if kerrors.IsNotFound(err) {
		key := make([]byte, ed25519.SeedSize)
		_, _ = rand.Read(key) // It never fails.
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
