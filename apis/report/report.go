// Package report defines the format of the optional report that a platform sends. provider-runtime posts the report, and the plugin
// previews it. docs/reference/report.openapi.yaml describes it for receivers.
package report

import (
	"cmp"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"path"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Headers of the request.
const (
	HeaderSignature = "X-Steading-Signature"
	HeaderKeyID     = "X-Steading-Key-Id"
)

// version of the format.
const version = 1

// A Report is the body of the request. It contains no name that a tenant or a user chose.
type Report struct {
	Version   int               `json:"version"`
	Sequence  int64             `json:"sequence"`
	SentAt    time.Time         `json:"sentAt"`
	Cluster   Cluster           `json:"cluster"`
	Tenants   []Tenant          `json:"tenants"`
	PublicKey ed25519.PublicKey `json:"publicKey"`
}

// Cluster identifies the platform's own cluster.
type Cluster struct {
	// ID is the UID of the namespace kube-system.
	ID types.UID `json:"id"`
}

// A Tenant describes one tenant, which is identified only by its UID.
type Tenant struct {
	UID types.UID `json:"uid"`
	// Users is the number of owners that are users. It is nil if any owner is a group, because the group's members are unknown.
	Users        *int  `json:"users"`
	Environments int   `json:"environments"`
	Apps         []App `json:"apps"`
}

// An App is one build of a chart that the operator offers.
type App struct {
	Coordinate   string `json:"coordinate"`
	Digest       string `json:"digest"`
	Environments int    `json:"environments"`
}

// An Inventory is the input from which a report is generated.
type Inventory struct {
	ClusterID  types.UID
	Config     v1alpha1.ProviderConfigSpec
	Tenants    []steading.Tenant
	Placements []v1alpha1.Placement
}

// New returns the next report, whose sequence number follows that of the last report. It does not set PublicKey. The lists in the report
// are sorted, so the same inventory always produces the same lists.
func New(in Inventory, last *v1alpha1.ReportStatus, now time.Time) Report {
	r := Report{Version: version, Sequence: 1, SentAt: now.UTC().Truncate(time.Second), Cluster: Cluster{ID: in.ClusterID}, Tenants: []Tenant{}}
	if last != nil && last.Sent != nil {
		r.Sequence = last.Sent.Sequence + 1
	}
	grants := map[string][]*v1alpha1.Grant{}
	for i := range in.Placements {
		if p := &in.Placements[i]; p.Status.AtProvider.Grant != nil {
			tenant := p.Spec.ForProvider.Identity.Tenant
			grants[tenant] = append(grants[tenant], p.Status.AtProvider.Grant)
		}
	}
	for i := range in.Tenants {
		if t := &in.Tenants[i]; t.Namespace == names.SystemNamespace {
			r.Tenants = append(r.Tenants, Tenant{
				UID: t.UID, Users: users(t.Spec.Owners), Environments: len(grants[t.Name]), Apps: apps(in.Config, grants[t.Name]),
			})
		}
	}
	slices.SortFunc(r.Tenants, func(a, b Tenant) int { return cmp.Compare(a.UID, b.UID) })
	return r
}

func users(owners []steading.Subject) *int {
	n := 0
	for _, o := range owners {
		switch o.RBAC().Kind {
		case "Group":
			return nil
		case "User":
			n++
		}
	}
	return &n
}

func apps(config v1alpha1.ProviderConfigSpec, grants []*v1alpha1.Grant) []App {
	counts := map[App]int{}
	for _, g := range grants {
		has := map[App]bool{}
		if g.Chart != nil {
			has[appOf(*g.Chart)] = true
		}
		for _, c := range g.Components {
			// Skip a tenant's own charts, because the tenant chose their names.
			if slices.ContainsFunc(config.Components, func(r v1alpha1.ComponentRepository) bool {
				return names.ComponentChart(r.Prefix, c.ChartName) == c.Chart.Repository
			}) {
				has[appOf(c.Chart)] = true
			}
		}
		for app := range has {
			counts[app]++
		}
	}
	all := []App{}
	for app, n := range counts {
		app.Environments = n
		all = append(all, app)
	}
	slices.SortFunc(all, func(a, b App) int {
		return cmp.Or(cmp.Compare(a.Digest, b.Digest), cmp.Compare(a.Coordinate, b.Coordinate))
	})
	return all
}

// appOf names a chart by the last two parts of its repository.
func appOf(c v1alpha1.Chart) App {
	return App{Coordinate: path.Base(path.Dir(c.Repository)) + "/" + path.Base(c.Repository), Digest: c.Digest}
}

// Signature is the value of [HeaderSignature] for a body.
func Signature(key ed25519.PrivateKey, body []byte) string {
	return "ed25519=" + base64.StdEncoding.EncodeToString(ed25519.Sign(key, body))
}

// KeyID is the value of [HeaderKeyID].
func KeyID(key ed25519.PublicKey) string {
	sum := sha256.Sum256(key)
	return hex.EncodeToString(sum[:8])
}
