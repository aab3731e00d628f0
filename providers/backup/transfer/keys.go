package transfer

import (
	"time"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
)

// useOwnersKeys tells the catalog which keys the run's owner has chosen or lent.
func (r *run) useOwnersKeys() {
	switch owner := r.owner.(type) {
	case *v1alpha1.TenantExport:
		r.catalog.Encryption = owner.Spec.Encryption
	case *v1alpha1.TenantRestore:
		r.catalog.Key = owner.Spec.From.KeySecretRef
	case *v1alpha1.Origin:
		r.catalog.Key = owner.Spec.ForProvider.From.KeySecretRef
	}
}

// noteChoices writes into a manifest who alone can open its bundle, and when that expires.
func (r *run) noteChoices(m *bundle.Manifest) {
	if own := r.catalog.OwnKeys(); own != nil {
		m.Private, m.LockedIdentity = true, own.LockedIdentity
	}
	if export, ok := r.owner.(*v1alpha1.TenantExport); ok && export.Spec.KeepFor != "" {
		if m.Annotations == nil {
			m.Annotations = map[string]string{}
		}
		m.Annotations[catalog.ExpiresAnnotation] = r.now.Add(export.Spec.KeepFor.Duration()).UTC().Format(time.RFC3339)
	}
}
