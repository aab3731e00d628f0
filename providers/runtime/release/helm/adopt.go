package helm

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"io"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	helmrelease "helm.sh/helm/v3/pkg/release"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// These limits apply to the records that are adopted, which may be forged. A megabyte of compressed data can unpack to a gigabyte, and a
// decoded JSON value can take a hundred times as much memory as its text.
const (
	// maxRecordBytes is the maximum unpacked size of a record. It is ample for a manifest of 4 MiB encoded as JSON.
	maxRecordBytes = 16 << 20
	// maxRecordEntries is the maximum number of keys and values in a record.
	maxRecordEntries = 200_000
	// maxHistoryFactor is how many records at these limits a release may have, because Helm decodes all of them at once.
	maxHistoryFactor = 3
)

// AdoptRecords signs the records that an earlier version of the provider, or a provider with another key, has written for a release. It
// leaves out every Secret that the provider cannot have written, because it is malformed or exceeds the limits of a chart.
func AdoptRecords(ctx context.Context, t *clusterclient.Cluster, r *render.Renderer, key RecordKey, p v1alpha1.ReleaseParameters) error {
	cfg, err := t.Deployer(ctx, p.Namespace)
	if err != nil {
		return err
	}
	cs, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		return errors.Wrap(err, "cannot create a client for the deployer ServiceAccount")
	}
	return errors.Wrapf(adopt(ctx, cs.CoreV1().Secrets(p.Namespace), r, key, p), "cannot adopt the records of Helm release %s", p.ReleaseName)
}

func adopt(ctx context.Context, api corev1client.SecretInterface, renderer *render.Renderer, key RecordKey, p v1alpha1.ReleaseParameters) error {
	release, err := renderer.AcquireSlot(ctx, p.Identity.Tenant)
	if err != nil {
		return err
	}
	defer release()
	l, err := limitedSecrets{api}.List(ctx, recordsOf(p.ReleaseName))
	if err != nil {
		return err
	}
	slices.SortFunc(l.Items, func(a, b corev1.Secret) int { return cmp.Compare(recordIn(&b).Revision, recordIn(&a).Revision) })
	left := recordBudget{bytes: maxHistoryFactor * maxRecordBytes, entries: maxHistoryFactor * maxRecordEntries}
	for i := range l.Items {
		secret := &l.Items[i]
		record, valid := left.decode(secret, p.ReleaseName)
		if !valid || key.hasSigned(p.Namespace, secret) {
			continue
		}
		err := renderer.CheckManifest(ctx, manifestsIn(record))
		if errors.As(err, new(*render.RefusedError)) {
			continue
		}
		if err != nil {
			return err
		}
		// The update fails if the Secret has changed since it was checked.
		if _, err := api.Update(ctx, key.signed(p.Namespace, secret), metav1.UpdateOptions{}); err != nil {
			return err
		}
	}
	return nil
}

// A recordBudget holds what is left of the limits for all records of a release.
type recordBudget struct{ bytes, entries int }

// decode returns the record in a Secret, and reports whether it is a complete record of Steading's that fits into the budget.
func (b *recordBudget) decode(secret *corev1.Secret, release string) (*helmrelease.Release, bool) {
	labeled := recordIn(secret)
	if secret.Name != recordName(release, labeled.Revision) || labeled.Identity.UID == "" {
		return nil, false
	}
	raw, err := unpack(secret.Data[recordField])
	if err != nil || len(raw) > min(b.bytes, maxRecordBytes) {
		return nil, false
	}
	entries := render.Entries(raw)
	r := &helmrelease.Release{}
	if entries > min(b.entries, maxRecordEntries) || json.Unmarshal(raw, r) != nil {
		return nil, false
	}
	if r.Name != release || int64(r.Version) != labeled.Revision || r.Info == nil || r.Chart == nil || r.Chart.Metadata == nil || slices.Contains(r.Hooks, nil) {
		return nil, false
	}
	b.bytes -= len(raw)
	b.entries -= entries
	return r, true
}

// unpack returns a record's JSON. It stops after one byte more than maxRecordBytes.
func unpack(data []byte) ([]byte, error) {
	r, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, bytes.NewReader(data)))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(r, maxRecordBytes+1))
}

// manifestsIn returns a record's manifest and hooks as one YAML stream.
func manifestsIn(r *helmrelease.Release) []byte {
	all := []byte(r.Manifest)
	for _, h := range r.Hooks {
		all = append(append(all, "\n---\n"...), h.Manifest...)
	}
	return all
}
