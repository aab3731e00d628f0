// Package recovery rebuilds a lost control plane. A [Kit] holds the state that is neither in git nor in the bundles: keys, credentials,
// usage events and claims. Each claim carries its old UID, so that the new claim can adopt resources that are still running. An [Import]
// restores one tenant from its bundles alone.
package recovery

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"filippo.io/age"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

const (
	kitVersion = 1
	maxKit     = 1 << 30
)

// A Kit holds the objects of a recovery kit, in the order in which they are created.
type Kit struct {
	Version int                          `json:"kitVersion"`
	Items   []*unstructured.Unstructured `json:"items"`
	// Accounts are not stored in Items, because v0.5.0 rejects a kit with an item of an unknown kind.
	Accounts []v1alpha1.AccountSpec `json:"accounts,omitempty"`
}

// Write writes the kit as JSON in an age file.
func (k *Kit) Write(w io.Writer, recipients []string) error {
	to, err := bundle.ParseRecipients(recipients)
	if err != nil {
		return err
	}
	encrypted, err := age.Encrypt(w, to...)
	if err != nil {
		return err
	}
	return errors.Join(json.NewEncoder(encrypted).Encode(k), encrypted.Close())
}

// Read decrypts and parses a kit written by [Kit.Write].
func Read(r io.Reader, identities []age.Identity) (*Kit, error) {
	var text []byte
	plain, err := age.Decrypt(r, identities...)
	if err == nil {
		text, err = io.ReadAll(io.LimitReader(plain, maxKit))
	}
	if err != nil {
		return nil, fmt.Errorf("cannot decrypt the kit: %w", err)
	}
	k := &Kit{}
	if json.Unmarshal(text, k) != nil || k.Version != kitVersion { // Do not wrap the parser's error: it would quote Secrets.
		return nil, fmt.Errorf("the file is not a recovery kit of version %d", kitVersion)
	}
	for i, item := range k.Items {
		if item == nil || !belongs(item) {
			return nil, fmt.Errorf("item %d of the kit has a kind or namespace that is not allowed in a recovery kit", i+1)
		}
	}
	k.Items = slices.DeleteFunc(k.Items, isLoginKey) // Kits of v0.5.0 contain the ticket key.
	return k, nil
}

// Get reads an object as a [Cluster] does.
func (k *Kit) Get(_ context.Context, kind schema.GroupVersionKind, namespace, name string) (*unstructured.Unstructured, error) {
	for _, item := range k.Items {
		if item.GroupVersionKind() == kind && item.GetNamespace() == namespace && item.GetName() == name {
			return item, nil
		}
	}
	return nil, fmt.Errorf("%s %s: %w", kind.Kind, name, errNotInKit)
}

var errNotInKit = errors.New("the object is not in the kit")
