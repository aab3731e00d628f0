package webui

import (
	"cmp"
	"encoding/json"
	"path"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/draft"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/internal/datagaps"
)

// A kind describes a kind of claim, which has its own section in the web UI.
type kind struct {
	Title string
	// Purpose and Help are shown in place of an empty list.
	Purpose, Help string

	resource schema.GroupVersionResource
	empty    func() client.Claim
}

var (
	environments = &kind{
		Title: "Environments", resource: client.Environments, empty: func() client.Claim { return &steading.Environment{} },
		Purpose: "An environment runs an image with its own quota, storage and network.", Help: "kubectl steading create --help",
	}
	pools = &kind{
		Title: "Runner pools", resource: client.RunnerPools, empty: func() client.Claim { return &steading.RunnerPool{} },
		Purpose: "A pool starts a runner for each job of a Forgejo server.", Help: "kubectl explain runnerpool.spec",
	}
	contexts = &kind{
		Title: "Contexts", resource: client.Contexts, empty: func() client.Claim { return &steading.Context{} },
		Purpose: "A context registers a tenant's own cluster or machine.", Help: "kubectl explain context.spec",
	}
	tenants = &kind{
		Title: "Tenants", resource: client.Tenants, empty: func() client.Claim { return &steading.Tenant{} },
		Purpose: "A tenant is a team with a quota.", Help: "kubectl explain tenant.spec",
	}
	kinds = []*kind{environments, pools, contexts, tenants}
)

// Path returns the URL path of the kind's list.
func (k *kind) Path() string { return "/" + k.resource.Resource }

// A claim holds the fields of a claim that lists show. It is immutable.
type claim struct {
	// Summary has the state of [trace.Explain].
	trace.Summary
	// Path is the URL path of the claim's page.
	Path string
	// About is an environment's context, a pool's server and labels, a context's endpoint, or a tenant's display name.
	About   string
	Version string
	Quota   []trace.Use
	Queue   *steading.RunnerPoolObservation
	// Workspace is set only for environments.
	Workspace *workspace

	// cause is nil unless the claim is waiting or failing. Lists then show note.
	cause *trace.Cause
	note  string

	builder, draft, deleting bool
	// started is true for an admitted environment that is not stopped, and so uses CPU and memory of the quota, whatever its phase.
	started bool
	// size is an environment's granted size, and perPerson is a tenant's quota per user. Both may be nil.
	size      *steading.Resources
	perPerson *steading.PersonQuota
	// owners and perEnvironment are set only for tenants.
	owners         []steading.Subject
	perEnvironment *steading.Resources
	// subjects holds user and group names: a tenant's owners and team, or an environment's spec.sharedWith.
	subjects []string
}

// decode decodes a claim. A claim that cannot be decoded is shown as broken, so that it does not prevent other claims from being shown.
func (k *kind) decode(raw []byte) *claim {
	object := k.empty()
	err := json.Unmarshal(raw, object)
	if err != nil {
		var known metav1.PartialObjectMetadata
		_ = json.Unmarshal(raw, &known) // The API server has checked the metadata.
		object.SetNamespace(known.Namespace)
		object.SetName(known.Name)
	}
	summary := trace.Summarize(object)
	c, health := &claim{Summary: summary, note: noteOf(object, summary.Message)}, trace.Explain(object)
	if err != nil {
		c.Phase = "Unreadable"
		cause := &trace.Cause{State: trace.Broken, Message: "this version of kubectl steading cannot read this object: " + err.Error()}
		health = trace.Health{State: trace.Broken, Cause: cause}
	}
	c.State = health.State
	c.cause = health.Cause
	if c.cause != nil {
		c.cause.Message = trace.InUserTerms(object, c.cause.Message)
		c.cause.Path = nil // Lists do not show the path, and every claim stays in memory.
	}
	c.Path = path.Join(k.Path(), c.Tenant, c.Name)
	switch o := object.(type) {
	case *steading.Environment:
		c.Workspace = newWorkspace(o, summary)
		c.Version = versionOf(o)
		if datagaps.Of(o) != "" {
			c.note = "the copied data is incomplete"
		}
		c.builder = o.Spec.Builder != nil
		c.draft = draft.Is(o)
		c.deleting = o.DeletionTimestamp != nil
		c.size = o.Status.Caps
		c.started = c.size != nil && o.Status.Power != steading.PowerStopped && summary.State != trace.Off
		for _, colleague := range o.Spec.SharedWith {
			c.subjects = append(c.subjects, colleague.Name)
		}
		if o.Status.Context != nil {
			c.About = o.Status.Context.Name
		}
	case *steading.RunnerPool:
		c.About = o.Spec.Forge().URL + " · " + strings.Join(o.Spec.Labels, ", ")
		c.Queue, c.Quota = o.Status.RunnerPoolObservation.DeepCopy(), countQuota("runners", o.Status.Live, o.Spec.MaxRunners)
	case *steading.Context:
		c.About, c.Version = trace.Target(o), o.Status.Version
		if use := o.Status.Environments; use != nil {
			c.Quota = countQuota("environments", use.Used, use.Used+use.Free)
		}
	case *steading.Tenant:
		c.Path, c.About, c.Quota = path.Join(k.Path(), c.Name), o.Spec.DisplayName, trace.TenantQuota(o)
		c.perPerson, c.perEnvironment, c.owners = o.Spec.Quota.PerPerson, o.Spec.Quota.WithDefaults().PerEnvironment, o.Spec.Owners
		for _, s := range slices.Concat(o.Spec.Owners, o.Spec.Team()) {
			c.subjects = append(c.subjects, s.Name)
		}
	}
	return c
}

// Note returns the message that lists show for the claim.
func (c *claim) Note() string {
	if c.cause == nil {
		return c.note
	}
	return c.cause.Headline()
}

// needsAttention reports whether the claim is failing, or waits for something that may not happen by itself.
func (c *claim) needsAttention() bool {
	return c.cause != nil && (c.State == trace.Broken || !c.cause.IsOrdinaryWait())
}

// versionOf returns the runtime's version or image, or else the images of the services.
func versionOf(e *steading.Environment) string {
	if e.Spec.ServicesAlone() {
		first := shortImage(trace.ImageOf(e, e.Spec.Services[0]))
		if more := len(e.Spec.Services) - 1; more > 0 {
			return first + " +" + strconv.Itoa(more)
		}
		return first
	}
	if image := e.Status.Image; image != nil && image.Choice == steading.ImageClaim {
		return shortImage(image.Ref)
	}
	return cmp.Or(e.Status.DeployedVersion, e.Spec.Version)
}

// shortImage returns an image reference without its registry, path and digest. For a built image, it also removes the user and scope prefix
// that names.BuilderRepository adds.
func shortImage(ref string) string {
	name, _, _ := strings.Cut(ref, "@")
	name = name[strings.LastIndex(name, "/")+1:]
	repository, _, _ := strings.Cut(name, ":")
	if i := strings.LastIndex(repository, "--"); i >= 0 {
		return name[i+len("--"):]
	}
	return name
}

func countQuota(name string, used, limit int32) []trace.Use {
	return []trace.Use{{Name: name, Used: *resource.NewScaledQuantity(int64(used), 0), Limit: *resource.NewScaledQuantity(int64(limit), 0)}}
}

// mentions reports whether the claim's text contains all the words, which must be in lower case.
func (c *claim) mentions(words []string) bool {
	if len(words) == 0 {
		return true
	}
	var power steading.Power
	if c.started {
		power = steading.PowerRunning
	}
	return containAll(words, c.Tenant+"/"+c.Name, c.Person, c.Phase, string(power), c.About, c.Version, c.Note(), c.Workspace.previewText())
}

// containAll reports whether each of the lower-case words occurs in one of the texts.
func containAll(words []string, texts ...string) bool {
	text := strings.ToLower(strings.Join(texts, " "))
	return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, word) })
}
