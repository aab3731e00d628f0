package install

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// Team holds the flags that describe a tenant. If the tenant exists, it keeps its quota and its users, and these settings are added to it.
type Team struct {
	Name string
	// Owners and Members are NAME or group:NAME.
	Owners, Members []string
	// Builds is the registry and path to which the cluster pushes the images that it builds.
	Builds string
	// PushConfig and PullConfig are docker config.json files with credentials for that registry.
	PushConfig, PullConfig string
	// PullRegistries are further registries whose logins are taken from PullConfig.
	PullRegistries []string
}

const groupMark = "group:"

// A tenantManifest is a Tenant in the form that is stored in git.
type tenantManifest struct {
	metav1.TypeMeta `json:",inline"`
	Metadata        metav1.ObjectMeta   `json:"metadata"`
	Spec            steading.TenantSpec `json:"spec"`
}

func newTenant(name string, spec steading.TenantSpec) *tenantManifest {
	return &tenantManifest{
		TypeMeta: metav1.TypeMeta{APIVersion: steading.GroupVersion.String(), Kind: "Tenant"},
		Metadata: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: name}, Spec: spec,
	}
}

// Rules for a tenant's name. They are checked here because the API server, which enforces the same rules, would report a violation only
// minutes into the installation.
var (
	tenantName    = regexp.MustCompile(`^[a-z][a-z0-9]{0,19}$`)
	reservedNames = []string{"argocd", "cert", "crossplane", "default", "kube", "steading", "tenant", smokeTenant}
)

func (t Team) check() error {
	switch {
	case t.Builds == "" && t.PushConfig+t.PullConfig != "":
		return terminal.UsageError("--push-config and --pull-config need --builds")
	case t.PullConfig == "" && len(t.PullRegistries) > 0:
		return terminal.UsageError("--pull-registry needs --pull-config")
	case t.Name == "" && (t.Builds != "" || len(t.Owners)+len(t.Members) > 0):
		return terminal.UsageError("--owner, --member and --builds need --tenant")
	case t.Name != "" && !tenantName.MatchString(t.Name):
		return terminal.UsageError("a tenant's name must have up to 20 lower-case letters and digits, and begin with a letter")
	case slices.Contains(reservedNames, t.Name):
		return terminal.UsageError("the name " + t.Name + " is reserved: name the tenant after your team")
	}
	return nil
}

func (t Team) namesGroups() bool {
	return slices.ContainsFunc(slices.Concat(t.Owners, t.Members), func(s string) bool { return strings.HasPrefix(s, groupMark) })
}

// firstSpec returns the spec of a new tenant. Its quota fits the cluster, and its URLs require sign-in.
func (t Team) firstSpec(v *values, at *cluster) steading.TenantSpec {
	spec := steading.TenantSpec{
		Quota: at.quota(),
		Environments: &steading.EnvironmentPolicy{
			WhileStopped: steading.StoppedGiveBack,
			Expose:       &steading.ExposePolicy{Access: steading.AccessTeam},
		},
	}
	t.addTo(&spec, v)
	return spec
}

// firstTenant returns the Tenant to create.
func (o *Install) firstTenant(v *values, at *cluster) *tenantManifest {
	return newTenant(o.Team.Name, o.Team.firstSpec(v, at))
}

func (t Team) addTo(spec *steading.TenantSpec, v *values) {
	spec.Owners = withSubjects(spec.Owners, t.Owners, v.Login.prefix())
	spec.Members = withSubjects(spec.Members, t.Members, v.Login.prefix())
	if t.Builds == "" {
		return
	}
	spec.Registry = cmp.Or(spec.Registry, &steading.Registry{})
	spec.Registry.Prefix = t.Builds
	spec.Builds = cmp.Or(spec.Builds, &steading.Builds{})
	if t.PullConfig != "" {
		spec.Registry.PullSecretRef = &steading.LocalSecretReference{Name: t.Name + pullSuffix}
	}
	if t.PushConfig != "" {
		spec.Builds.PushSecretRef = &steading.LocalSecretReference{Name: t.Name + pushSuffix}
	}
}

func withSubjects(all []steading.Subject, people []string, prefix string) []steading.Subject {
	for _, person := range people {
		s := steading.Subject{Kind: rbacv1.UserKind}
		name, isGroup := strings.CutPrefix(person, groupMark)
		if isGroup {
			s.Kind = rbacv1.GroupKind
		}
		s.Name = prefix + strings.TrimPrefix(name, prefix)
		if !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	return all
}

// tenantSteps returns the steps that create or update the named tenant.
func (o *Install) tenantSteps(v *values, at *cluster) (steps []step, _ error) {
	if o.Team.Name == "" {
		return steps, nil
	}
	if has := at.tenant(o.Team.Name); has != nil {
		want := has.DeepCopy()
		o.Team.addTo(&want.Spec, v)
		patch, err := tenantPatch(has, want)
		if err != nil {
			return nil, err
		}
		if !equality.Semantic.DeepEqual(has.Spec, want.Spec) {
			steps = append(steps, step{"Give the tenant " + has.Name + " the settings from the flags", func(ctx context.Context) error {
				return o.Caller.Patch(ctx, client.RefOf(want), patch)
			}})
		}
	}
	first := o.firstTenant(v, at)
	create := func(ctx context.Context) error { return createTenant(ctx, o.Caller, o.progress, first) }
	switch has := at.tenant(o.Team.Name); {
	case has == nil:
		steps = append(steps, step{describeTenant(first, hasBackupStorage(v, at)), create})
	case has.DeletionTimestamp == nil && has.Status.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue: // An earlier run was interrupted, so resume its wait.
		steps = append(steps, step{"Wait until the tenant " + has.Name + " is ready", create})
	}
	return steps, nil
}

// tenantPatch returns a merge patch with only the changes, since the Tenant may have fields that are unknown to this plugin.
func tenantPatch(has, want *steading.Tenant) (json.RawMessage, error) {
	before, err := json.Marshal(has)
	if err != nil {
		return nil, err
	}
	after, err := json.Marshal(want)
	if err != nil {
		return nil, err
	}
	return jsonpatch.CreateMergePatch(before, after)
}

// createTenant creates the tenant unless it exists, and waits until it is ready.
func createTenant(ctx context.Context, c *client.Client, p *progress, t *tenantManifest) error {
	ref := tenants.Named(names.SystemNamespace, t.Metadata.Name)
	return p.await(ctx, "the tenant "+ref.Name, func(ctx context.Context) error {
		has, err := client.Get[steading.Tenant](ctx, c, ref)
		if kerrors.IsNotFound(err) {
			return cmp.Or(markPermanent(c.Create(ctx, ref, new(*t))), errJustCreated)
		}
		if err != nil {
			return err
		}
		return unmet(has.Status.GetCondition(xpv2.TypeReady), has.Status.Message)
	})
}

var errJustCreated = errors.New("the object has just been created")

// markPermanent wraps the error of a write in a finalError if a retry would fail in the same way.
func markPermanent(err error) error {
	if (kerrors.IsInvalid(err) || kerrors.IsBadRequest(err) || kerrors.IsForbidden(err)) && !client.QuotaIsBusy(err) {
		return finalError{err}
	}
	return err
}

// unmet returns an error that explains why a condition is not true, or nil if it is true.
func unmet(c xpv2.Condition, message string) error {
	if c.Status == corev1.ConditionTrue {
		return nil
	}
	return errors.New(cmp.Or(message, c.Message, "the object is not "+string(c.Type)+" yet"))
}

// tenant returns the named Tenant, or nil.
func (at *cluster) tenant(name string) *steading.Tenant {
	if i := slices.IndexFunc(at.tenants, func(t steading.Tenant) bool { return t.Name == name }); i >= 0 {
		return &at.tenants[i]
	}
	return nil
}

func describeTenant(t *tenantManifest, backedUp bool) string {
	each, all := t.Spec.Quota.PerEnvironment, t.Spec.Quota.Total
	text := fmt.Sprintf("Create the tenant %s. An environment gets up to %s CPU and %s, and all running environments up to %s in total. "+
		"The tenant may have up to %d environments, including stopped ones and previews, with %s of storage in total. Their URLs require sign-in",
		t.Metadata.Name, &each.CPU, &each.Memory, &all.Memory, *t.Spec.Quota.MaxEnvironments, &all.Storage)
	if backedUp {
		text += ". Environments get a backup each night and before each deletion"
	}
	return text
}
