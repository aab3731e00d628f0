package helm

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	helmrelease "helm.sh/helm/v3/pkg/release"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/metadata"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// These labels are set on Helm's records, in addition to Helm's own labels and the environment's identity labels.
const (
	// LabelRequest is the digest of the request that the revision was created for.
	LabelRequest = "release.steading.dev/request"
	// LabelFailed is set on a revision that was created by a rollback. It is the digest of the request that failed.
	LabelFailed = "release.steading.dev/failed-request"
	// LabelChoice and LabelReason record which image was chosen, and why.
	LabelChoice = "release.steading.dev/image-choice"
	LabelReason = "release.steading.dev/image-reason"

	// LabelPower is the power state that the revision was deployed in.
	LabelPower = "release.steading.dev/power"

	// LabelSettings is the version of a workspace's settings.
	LabelSettings = "release.steading.dev/settings"

	// LabelStopTimeout is the digest of the stop timeout that the revision was deployed with.
	LabelStopTimeout = "release.steading.dev/stop-timeout"

	// LabelWorkloads is the number of Deployments and StatefulSets in the revision.
	LabelWorkloads = "release.steading.dev/workloads"

	// labelClass is the digest of the class that the revision was deployed in.
	labelClass = "release.steading.dev/class"

	// labelEgress is the [EgressDigest] that the revision was deployed with.
	labelEgress = "release.steading.dev/egress"

	// labelHooks is the value of Circumstances.Content for which hooks last ran.
	labelHooks = "release.steading.dev/hooks"

	// labelLeftOut lists the kinds that the chart rendered but that were not created, joined by dots.
	labelLeftOut = "release.steading.dev/left-out"

	// labelClosed lists the types of sign-in bypass that were removed from the chart's objects, joined by dots.
	labelClosed = "release.steading.dev/closed"

	// labelPartlyChecked is "true" if the chart's values schema refers to other documents, so that the values were only partly validated.
	labelPartlyChecked = "release.steading.dev/partly-checked"

	// Unset is the value that tells Helm to remove a label of the previous revision.
	Unset = "null"
)

// historyMax is the number of recent revisions that are kept, in addition to those of [Client.Retain].
const historyMax = 3

// A Record holds the properties of a Helm revision, as read from the labels of its Secret.
type Record struct {
	Revision int64
	Status   helmrelease.Status
	Request  string
	Failed   string
	Choice   steading.ImageChoice
	Reason   string
	Settings string
	// StopTimeout is the digest of the stop timeout that the revision was deployed with, or empty.
	StopTimeout string
	// Class is the digest of the class that the revision was deployed in, or empty.
	Class string
	// Egress is the [EgressDigest] that the revision was deployed with.
	Egress string
	// LeftOut lists the kinds that the chart rendered but that were not created.
	LeftOut []string
	// Closed lists the types of sign-in bypass that were removed from the chart's objects.
	Closed []string
	// PartlyChecked is true if the values were validated against only a part of the chart's schema.
	PartlyChecked bool
	// Power is the power state that the revision was deployed in. It is empty for a runtime that an older provider deployed.
	Power steading.Power
	// Workloads is the number of Deployments and StatefulSets in the revision.
	Workloads int
	Identity  v1alpha1.Identity
	Created   time.Time
}

// Pending reports whether a Helm operation started this revision and has not finished.
func (r Record) Pending() bool { return r.Status.IsPending() }

// CreationTime returns the creation time in the type that a status uses.
func (r Record) CreationTime() *metav1.Time { return &metav1.Time{Time: r.Created} }

// Serves reports whether this is the revision that d describes. It compares creation times too, because a reinstall reuses revision
// numbers.
func (r Record) Serves(d *v1alpha1.Deployed) bool {
	return d != nil && d.Revision == r.Revision && (d.Made == nil || d.Made.Time.Equal(r.Created))
}

// A History is a release's records, oldest first.
type History []Record

// ChangeBegan returns when the newest record's request was first deployed. That may be in an earlier record, because one request can have
// several revisions, for example when a pod is missing a mount.
func (h History) ChangeBegan() (began time.Time) {
	for i := len(h) - 1; i >= 0 && h[i].Request == h.Last().Request; i-- {
		began = h[i].Created
	}
	return began
}

// FollowsStop reports whether the environment was stopped before the newest record's request.
func (h History) FollowsStop() bool {
	for _, r := range slices.Backward(h) {
		if r.Request != h.Last().Request {
			return r.Power == steading.PowerStopped
		}
	}
	return false
}

// Last returns the newest record, or nil.
func (h History) Last() *Record {
	if len(h) == 0 {
		return nil
	}
	return &h[len(h)-1]
}

// Get returns the record of a revision, or nil.
func (h History) Get(revision int64) *Record {
	i := slices.IndexFunc(h, func(r Record) bool { return r.Revision == revision })
	if i < 0 {
		return nil
	}
	return &h[i]
}

// Good returns the record of the last working revision before the newest revision, or nil if that record is gone.
func (h History) Good(deployed *v1alpha1.Deployed) *Record {
	last := h.Last()
	if last == nil {
		return nil
	}
	if deployed != nil {
		if r := h.Get(deployed.Revision); r != nil && r.Revision != last.Revision && r.Serves(deployed) {
			return r
		}
		return nil
	}
	for i := len(h) - 2; i >= 0; i-- {
		if h[i].Status == helmrelease.StatusDeployed {
			return &h[i]
		}
	}
	return nil
}

// Stale returns the older revisions that are still marked as deployed. Such revisions can exist because Helm tries only once to mark them
// as superseded, and ignores a failure.
func (h History) Stale() []int64 {
	last := h.Last()
	if last == nil || last.Status != helmrelease.StatusDeployed {
		return nil
	}
	var out []int64
	for _, r := range h[:len(h)-1] {
		if r.Status == helmrelease.StatusDeployed {
			out = append(out, r.Revision)
		}
	}
	return out
}

var secrets = schema.GroupVersionResource{Version: "v1", Resource: "secrets"}

// listRecords lists the signed records of a release. They are Secrets, of which only the metadata is read. If there is none, and someone
// else has installed a Helm release of the same name, it returns a [framework.NotOursError].
func listRecords(ctx context.Context, m metadata.Interface, key RecordKey, p v1alpha1.ReleaseParameters) (History, error) {
	o := recordsOf(p.ReleaseName)
	list, err := m.Resource(secrets).Namespace(p.Namespace).List(ctx, o)
	if err == nil {
		err = checkComplete(list.ListMeta, o)
	}
	if err != nil {
		return nil, errors.Wrapf(err, "cannot list the records of Helm release %s/%s", p.Namespace, p.ReleaseName)
	}
	var h History
	foreign := false
	for i := range list.Items {
		secret := &list.Items[i]
		r := recordIn(secret)
		if key.hasSigned(p.Namespace, secret) {
			h = append(h, r)
		}
		foreign = foreign || r.Identity.UID == "" && secret.Name == recordName(p.ReleaseName, r.Revision)
	}
	if foreign && len(h) == 0 {
		return nil, &framework.NotOursError{What: "Helm release " + p.Namespace + "/" + p.ReleaseName, Want: p.Identity}
	}
	slices.SortFunc(h, func(a, b Record) int { return int(a.Revision - b.Revision) })
	return h, nil
}

func recordIn(secret metav1.Object) Record {
	return RecordOf(secret.GetLabels(), secret.GetCreationTimestamp().Time)
}

// RecordOf reads a record from the labels of its Secret.
func RecordOf(l map[string]string, created time.Time) Record {
	revision, err := strconv.ParseInt(l["version"], 10, 64)
	if err != nil {
		revision = 0
	}
	workloads, err := strconv.Atoi(l[LabelWorkloads])
	if err != nil {
		workloads = 0
	}
	return Record{
		Revision: revision, Workloads: workloads, PartlyChecked: l[labelPartlyChecked] == "true", StopTimeout: l[LabelStopTimeout],
		Status:   helmrelease.Status(l["status"]),
		Request:  l[LabelRequest],
		Failed:   l[LabelFailed],
		Choice:   steading.ImageChoice(l[LabelChoice]),
		Reason:   l[LabelReason],
		Settings: l[LabelSettings],
		Class:    l[labelClass],
		Egress:   l[labelEgress],
		Closed:   strings.FieldsFunc(l[labelClosed], func(r rune) bool { return r == '.' }),
		LeftOut:  strings.FieldsFunc(l[labelLeftOut], func(r rune) bool { return r == '.' }),
		Power:    steading.Power(l[LabelPower]),
		Identity: v1alpha1.Identity{Tenant: l[names.LabelTenant], Environment: l[names.LabelEnvironment], UID: types.UID(l[names.LabelComposite])},
		Created:  created,
	}
}

// ReadHistory reads a release's signed records as the deployer of its namespace.
func ReadHistory(ctx context.Context, t *clusterclient.Cluster, key RecordKey, p v1alpha1.ReleaseParameters) (History, error) {
	cfg, err := t.Deployer(ctx, p.Namespace)
	if err != nil {
		return nil, err
	}
	m, err := metadata.NewForConfig(cfg)
	if err != nil {
		return nil, errors.Wrap(err, "cannot create a client for the deployer ServiceAccount")
	}
	return listRecords(ctx, m, key, p)
}
