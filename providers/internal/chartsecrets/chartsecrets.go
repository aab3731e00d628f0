// Package chartsecrets carries the Secrets of components between an environment and a bundle. A key that a chart has generated
// belongs to the data that it locks.
//
// Only provider-runtime reaches the environment, and only provider-backup the bundle. So they travel in a Secret of steading-system,
// the carrier.
package chartsecrets

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
)

const (
	entry = "secrets.json.gz"
	// maxPlain is what a bundle's artifact may hold.
	maxPlain = 16 << 20
)

// ErrTooLarge says that Secrets do not fit into a carrier.
var ErrTooLarge = errors.New("the components' Secrets have more than 1 MiB when compressed, or 16 MiB before")

// A List has Secrets with their name, their component's label and their content.
type List []corev1.Secret

// With returns the list with a further Secret, without the metadata that belongs to its cluster.
func (l List) With(s corev1.Secret) List {
	return append(l, corev1.Secret{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
		ObjectMeta: metav1.ObjectMeta{Name: s.Name, Labels: map[string]string{names.LabelComponent: s.Labels[names.LabelComponent]}},
		Type:       s.Type, Data: s.Data,
	})
}

// Of returns the Secrets of one component.
func (l List) Of(component string) (own List) {
	for _, s := range l {
		if s.Labels[names.LabelComponent] == component {
			own = append(own, s)
		}
	}
	return own
}

// Move renames Secrets that are named after their release, for an environment of another tenant.
func (l List) Move(fromTenant, toTenant string) {
	for i, s := range l {
		component := s.Labels[names.LabelComponent]
		l[i].Name = strings.Replace(s.Name, names.ComponentRelease(fromTenant, component), names.ComponentRelease(toTenant, component), 1)
	}
}

type document struct {
	metav1.TypeMeta `json:",inline"`

	Items List `json:"items"`
}

// Marshal returns JSON that kubectl can apply.
func (l List) Marshal() ([]byte, error) {
	return json.Marshal(document{metav1.TypeMeta{APIVersion: "v1", Kind: "List"}, l})
}

// Parse reads what [List.Marshal] wrote. Its error quotes nothing.
func Parse(plain []byte) (List, error) {
	var d document
	if json.Unmarshal(plain, &d) != nil {
		return nil, errors.New("this is no list of Secrets")
	}
	return d.Items, nil
}

// Write creates a carrier that goes with its owner. One that exists stays as it is.
func (l List) Write(ctx context.Context, c client.Writer, name string, owner metav1.OwnerReference) error {
	plain, err := l.Marshal()
	if err != nil {
		return err
	}
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	_, err = w.Write(plain)
	if err := errors.Join(err, w.Close()); err != nil {
		return err
	}
	if packed.Len() > corev1.MaxSecretSize || len(plain) > maxPlain {
		return ErrTooLarge
	}
	return client.IgnoreAlreadyExists(c.Create(ctx, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: name, OwnerReferences: []metav1.OwnerReference{owner}},
		Type:       names.ChartSecretsType, Data: map[string][]byte{entry: packed.Bytes()},
	}))
}

// Read returns what a carrier holds, or nothing if there is none.
func Read(ctx context.Context, c client.Reader, name string) (List, error) {
	carrier := &corev1.Secret{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: name}, carrier); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	var plain []byte
	r, err := gzip.NewReader(bytes.NewReader(carrier.Data[entry]))
	if err == nil {
		plain, err = io.ReadAll(io.LimitReader(r, maxPlain))
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read Secret %s: %w", name, err)
	}
	return Parse(plain)
}

// ForRelease returns a Secret that Helm takes over as the release's own.
func ForRelease(s corev1.Secret, namespace, release string) *corev1.Secret {
	own := s.DeepCopy()
	own.Namespace, own.Annotations = namespace, map[string]string{"meta.helm.sh/release-name": release, "meta.helm.sh/release-namespace": namespace}
	metav1.SetMetaDataLabel(&own.ObjectMeta, names.LabelManagedBy, "Helm")
	return own
}
