package helm

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/steading-dev/steading/apis/names"
)

// These annotations authenticate a record. They are separate, so that a record's labels can be verified without reading its data.
const (
	// annotationDigest is the SHA-256 of the record's data.
	annotationDigest = "release.steading.dev/digest"
	// annotationSignature is the HMAC of the record's namespace, name, labels and digest.
	annotationSignature = "release.steading.dev/signature"
)

// recordField is the entry of a Secret in which Helm stores a record.
const recordField = "release"

// A RecordKey signs Helm's records. Helm stores them as Secrets in the environment's namespace, where a chart's pods may write Secrets
// too, and it trusts whatever it finds there.
type RecordKey []byte

// ID identifies the key without revealing it.
func (k RecordKey) ID() string { return k.mac("id")[:16] }

func (k RecordKey) mac(message string) string {
	h := hmac.New(sha256.New, k)
	h.Write([]byte(message))
	return hex.EncodeToString(h.Sum(nil))
}

// signature returns the signature that a record with this metadata must have. It covers only the labels that Helm and this package read,
// because admission webhooks and backup tools may add others.
func (k RecordKey) signature(namespace string, record metav1.Object) string {
	read := []string{"owner", "name", "status", "version", names.LabelTenant, names.LabelEnvironment, names.LabelComposite}
	signed := maps.Clone(record.GetLabels())
	maps.DeleteFunc(signed, func(label, _ string) bool {
		prefix, _, _ := strings.Cut(label, "/")
		return prefix != "release.steading.dev" && !slices.Contains(read, label)
	})
	return k.mac(fmt.Sprintf("%q %q %q %q", namespace, record.GetName(), signed, record.GetAnnotations()[annotationDigest])) // Maps are printed sorted.
}

// signed returns a copy of a record with its digest and its signature.
func (k RecordKey) signed(namespace string, record *corev1.Secret) *corev1.Secret {
	record = record.DeepCopy()
	metav1.SetMetaDataAnnotation(&record.ObjectMeta, annotationDigest, digestOf(record))
	metav1.SetMetaDataAnnotation(&record.ObjectMeta, annotationSignature, k.signature(namespace, record))
	return record
}

// hasSigned reports whether a Secret's metadata is that of a record which was signed with the key.
func (k RecordKey) hasSigned(namespace string, secret metav1.Object) bool {
	return hmac.Equal([]byte(secret.GetAnnotations()[annotationSignature]), []byte(k.signature(namespace, secret)))
}

func digestOf(record *corev1.Secret) string {
	sum := sha256.Sum256(record.Data[recordField])
	return hex.EncodeToString(sum[:])
}

// Secrets returns a client for Helm's storage driver that signs the Secrets that it writes, and hides all Secrets without a signature.
func (k RecordKey) Secrets(from corev1client.SecretsGetter, namespace string) corev1client.SecretInterface {
	return signedSecrets{SecretInterface: from.Secrets(namespace), key: k, namespace: namespace}
}

type signedSecrets struct {
	corev1client.SecretInterface
	key       RecordKey
	namespace string
}

// Get returns a signed record.
func (s signedSecrets) Get(ctx context.Context, name string, o metav1.GetOptions) (*corev1.Secret, error) {
	found, err := s.SecretInterface.Get(ctx, name, o)
	if err != nil {
		return nil, err
	}
	if !s.key.hasSigned(s.namespace, found) {
		return nil, kerrors.NewNotFound(secrets.GroupResource(), name)
	}
	return found, s.checkData(found)
}

// List returns the signed records.
func (s signedSecrets) List(ctx context.Context, o metav1.ListOptions) (*corev1.SecretList, error) {
	l, err := s.SecretInterface.List(ctx, o)
	if err != nil {
		return nil, err
	}
	l.Items = slices.DeleteFunc(l.Items, func(found corev1.Secret) bool { return !s.key.hasSigned(s.namespace, &found) })
	for i := range l.Items {
		if err := s.checkData(&l.Items[i]); err != nil {
			return nil, err
		}
	}
	return l, nil
}

// checkData returns an error if a signed record's data was replaced. Such a record is not hidden, because [ReadHistory] lists it.
func (s signedSecrets) checkData(record *corev1.Secret) error {
	if digestOf(record) != record.Annotations[annotationDigest] {
		return errors.Errorf("the Helm release record %s was changed by something else in namespace %s: have an operator delete that Secret", record.Name, s.namespace)
	}
	return nil
}

// Create stores a new record. It replaces an unsigned Secret of the same name, which would otherwise block the release.
func (s signedSecrets) Create(ctx context.Context, record *corev1.Secret, o metav1.CreateOptions) (*corev1.Secret, error) {
	record = s.key.signed(s.namespace, record)
	created, err := s.SecretInterface.Create(ctx, record, o)
	if !kerrors.IsAlreadyExists(err) {
		return created, err
	}
	existing, readErr := s.SecretInterface.Get(ctx, record.Name, metav1.GetOptions{})
	if readErr != nil || s.key.hasSigned(s.namespace, existing) {
		return nil, err
	}
	if err := s.Delete(ctx, record.Name, *metav1.NewPreconditionDeleteOptions(string(existing.UID))); err != nil {
		return nil, err
	}
	return s.SecretInterface.Create(ctx, record, o)
}

// Update replaces a record.
func (s signedSecrets) Update(ctx context.Context, record *corev1.Secret, o metav1.UpdateOptions) (*corev1.Secret, error) {
	return s.SecretInterface.Update(ctx, s.key.signed(s.namespace, record), o)
}
