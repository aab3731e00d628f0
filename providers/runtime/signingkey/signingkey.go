// Package signingkey keeps the keys that sign tickets and reports. Gates and receivers get only their public halves.
package signingkey

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
)

// Private returns the key in a Secret of steading-system, and makes it on first use. The reader must not be a cache.
func Private(ctx context.Context, from client.Reader, to client.Writer, secret string) (ed25519.PrivateKey, error) {
	s := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: secret}}
	at := client.ObjectKeyFromObject(s)
	err := from.Get(ctx, at, s)
	if kerrors.IsNotFound(err) {
		s.Data = map[string][]byte{names.KeyField: make([]byte, ed25519.SeedSize)}
		_, _ = rand.Read(s.Data[names.KeyField]) // It never fails.
		if err = to.Create(ctx, s); kerrors.IsAlreadyExists(err) {
			s = &corev1.Secret{}
			err = from.Get(ctx, at, s)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("cannot get the signing key from the Secret %s: %w", at, err)
	}
	if len(s.Data[names.KeyField]) != ed25519.SeedSize {
		return nil, fmt.Errorf("the Secret %s has no entry %s of %d bytes: delete it to get a new one", at, names.KeyField, ed25519.SeedSize)
	}
	return ed25519.NewKeyFromSeed(s.Data[names.KeyField]), nil
}

// Public returns the half of the key that verifies.
func Public(ctx context.Context, from client.Reader, to client.Writer, secret string) (ed25519.PublicKey, error) {
	key, err := Private(ctx, from, to, secret)
	if err != nil {
		return nil, err
	}
	return ed25519.PublicKey(key[ed25519.SeedSize:]), nil
}
