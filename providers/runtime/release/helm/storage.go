package helm

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/storage"
	"helm.sh/helm/v3/pkg/storage/driver"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
)

// maxRecords limits how many Secrets are read for one release, so that a pod cannot fill the provider's memory with Secrets that have the
// labels of records. It is well above [historyMax] plus the retained revisions.
const maxRecords = 16

// recordsIn returns Helm's release storage, backed by a namespace's Secrets.
func recordsIn(s corev1client.SecretInterface) *storage.Storage {
	return storage.Init(driver.NewSecrets(limitedSecrets{s}))
}

// recordName returns the name of the Secret in which Helm stores a revision.
func recordName(release string, revision int64) string {
	return fmt.Sprintf("%s.%s.v%d", storage.HelmStorageType, release, revision)
}

// recordsOf returns the options that list the Secrets with the labels of a release's records.
func recordsOf(release string) metav1.ListOptions {
	return metav1.ListOptions{LabelSelector: labels.Set{"owner": "helm", "name": release}.String(), Limit: maxRecords}
}

// checkComplete returns an error if a list with the limit maxRecords has omitted Secrets.
func checkComplete(l metav1.ListMeta, o metav1.ListOptions) error {
	if l.Continue != "" {
		return errors.Errorf("more than %d Secrets match %s, but Helm keeps only %d records of a release: delete the extra Secrets, which something else in the namespace has created",
			maxRecords, o.LabelSelector, historyMax)
	}
	return nil
}

// limitedSecrets limits the number of records that Helm reads.
type limitedSecrets struct {
	corev1client.SecretInterface
}

// List returns the records, or an error if there are too many.
func (s limitedSecrets) List(ctx context.Context, o metav1.ListOptions) (*corev1.SecretList, error) {
	o.Limit = maxRecords
	l, err := s.SecretInterface.List(ctx, o)
	if err != nil {
		return nil, err
	}
	return l, checkComplete(l.ListMeta, o)
}
