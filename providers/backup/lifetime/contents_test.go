package lifetime

import (
	"maps"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// The stores and Secrets that an environment can have besides its home volume.
const (
	uploads  = "volume uploads"
	database = "postgres db"
	appKey   = "Secret app-key"
	dotEnv   = "Secret dotenv"
)

// emptySize is the size of the archive of an empty store.
const emptySize = 3072

// An item is a store with a size, or a Secret with one key.
type item struct {
	size int64
	key  string
	// omitted is true if the claim refers to the item, and backups cannot include it.
	omitted bool
}

// has reports whether a backup with this item has the data of an earlier one.
func (i item) has(earlier item) bool {
	return !i.omitted && i.key == earlier.key && (i.size > emptySize || earlier.size <= emptySize)
}

type contents map[string]item

// someContents returns stores that are so small that emptying them does not halve a backup of 100Mi.
func someContents() contents {
	return contents{uploads: {size: 9 * mi}, database: {size: 3 * mi}, appKey: {key: "APP_KEY"}, dotEnv: {key: "PASSWORD"}}
}

// addContents writes an environment's further stores into a bundle, and lists its Secrets and omissions.
func (p *platform) addContents(e *environment, m *bundle.Manifest) {
	p.Helper()
	if e.damage != "" {
		m.NotIncluded = append(m.NotIncluded, bundle.Omission{Name: "some data", Reason: string(e.damage)})
	}
	for _, id := range slices.Sorted(maps.Keys(e.contents)) {
		switch kind, name, _ := strings.Cut(id, " "); {
		case e.contents[id].omitted && kind == "Secret":
			m.NotIncluded = append(m.NotIncluded, bundle.Omission{Name: id, Reason: "NotFound", Message: "it does not exist"})
		case e.contents[id].omitted:
			m.NotIncluded = append(m.NotIncluded, bundle.Omission{Name: id, Reason: "StoreInvalid", Message: "it cannot be read"})
		case kind == "Secret":
			m.Objects = append(m.Objects, bundle.NewObject(id, strings.Fields(e.contents[id].key)))
		default:
			a := bundle.Artifact{Kind: kind, Component: names.RuntimeContainer, Name: name, Path: bundle.Path(kind, names.RuntimeContainer, name)}
			a, err := bundle.PutArtifact(p.Context(), p.catalog().Bucket, m.ID, a, m.Recipients, p.store.archive)
			p.must(err)
			a.WholeDataSize = e.contents[id].size
			m.Artifacts = append(m.Artifacts, a)
		}
	}
	p.store.contents[m.ID] = maps.Clone(e.contents)
}

// loseVolume reports a lost volume. The environment's backups are incomplete until repair is called.
func (p *platform) loseVolume(e *environment) {
	p.Helper()
	p.setDataKept(e, corev1.ConditionFalse, steading.ReasonVolumeLost)
	e.damage = steading.ReasonVolumeLost
}

// interruptRestore reports that the restore of an export has not finished.
func (p *platform) interruptRestore(e *environment, export string) {
	p.Helper()
	p.change(e.release, func() { e.release.Status.AtProvider.UnfinishedRestore = &runtimev1.UnfinishedRestore{Export: export} })
	p.setDataKept(e, corev1.ConditionFalse, steading.ReasonRestoreUnfinished)
	e.damage = steading.ReasonRestoreUnfinished
}

func (p *platform) repair(e *environment) {
	p.Helper()
	p.change(e.release, func() { e.release.Status.AtProvider.UnfinishedRestore = nil })
	p.setDataKept(e, corev1.ConditionTrue, steading.ReasonKept)
	e.damage = ""
}

func (p *platform) setDataKept(e *environment, status corev1.ConditionStatus, reason xpv2.ConditionReason) {
	p.Helper()
	p.change(e.claim, func() {
		e.claim.Status.SetConditions(xpv2.Condition{Type: steading.ConditionDataKept, Status: status, Reason: reason, LastTransitionTime: metav1.NewTime(p.now())})
	})
}

// refuseClone creates a clone that names an export, and that the platform has refused.
func (p *platform) refuseClone(source, export, name string) *environment {
	p.Helper()
	e := p.requestClone(source, name, 100*mi)
	p.change(e.origin, func() { e.origin.Spec.ForProvider.From.Export = export })
	e.origin.Status.AtProvider.Reason = steading.ReasonBundleRefused
	p.must(p.api.Status().Update(p.Context(), e.origin))
	p.change(e.claim, func() {
		e.claim.Spec.From = &e.origin.Spec.ForProvider.From
		e.claim.Status.Power = ""
	})
	return e
}
