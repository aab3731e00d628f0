package platform

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	xpextensionsv1 "github.com/crossplane/crossplane/apis/v2/apiextensions/v1"

	"github.com/steading-dev/steading/local"
)

const (
	claimGroup     = "steading.dev"
	pollClaims     = 200 * time.Millisecond
	offerTimeout   = 3 * time.Minute
	addressTimeout = time.Minute

	reasonNotApplied = "NotApplied"
)

// A Claim summarizes a claim's status for display.
type Claim struct {
	GVK       schema.GroupVersionKind `json:"gvk"`
	Namespace string                  `json:"namespace"`
	Name      string                  `json:"name"`
	Phase     string                  `json:"phase"`
	// Ready is true if the Ready condition is true for the claim's current generation.
	Ready bool `json:"ready"`
	// Reason and Message come from the condition that best explains why the claim is not ready.
	Reason  string    `json:"reason,omitempty"`
	Message string    `json:"message,omitempty"`
	Created time.Time `json:"created"`
	// URL is an Environment's URL, if it is reachable from this machine.
	URL string `json:"url,omitempty"`

	// exposing is true while the environment's routes are being created. Ready does not wait for them.
	exposing bool
}

func (c Claim) String() string {
	return fmt.Sprintf("%s %s/%s", c.GVK.Kind, c.Namespace, c.Name)
}

// ApplyClaims applies a YAML file, or a directory's YAML files in lexical order, with the ${EDGE_...} placeholders filled in. It waits
// until all claims are ready and returns their last states. The error names each claim that was rejected or is not ready in time, with the
// reason.
func (p *Platform) ApplyClaims(ctx context.Context, path string, within time.Duration) ([]Claim, error) {
	p.logDetail("applying " + path)
	todo, err := p.examples(ctx, path)
	if err != nil {
		return nil, err
	}
	return p.applyAll(ctx, todo, within, addressTimeout)
}

// applyAll applies the objects and waits for the claims to be ready. The parameter "within" is the overall timeout, and forAddresses
// limits the part of it that is spent waiting for the claims' URLs.
func (p *Platform) applyAll(ctx context.Context, todo []*unstructured.Unstructured, within, forAddresses time.Duration) ([]Claim, error) {
	if err := p.fill(ctx, todo); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	claims := claimsAmong(todo)
	said := map[string]string{}
	for {
		var obstacle error
		todo, obstacle = p.applyNext(ctx, todo)
		if isPermanent(obstacle) {
			return p.states(ctx, claims, nil), obstacle
		}
		claims = p.states(ctx, claims, obstacle)
		p.logChanges(claims, obstacle, said)
		if len(todo) == 0 && !slices.ContainsFunc(claims, func(c Claim) bool { return !c.Ready }) {
			return p.withAddresses(ctx, claims, forAddresses), nil
		}
		select {
		case <-ctx.Done():
			return claims, notReady(claims, within)
		case <-time.After(pollClaims):
		}
	}
}

// withAddresses waits until ready claims have their URLs, and returns their states.
func (p *Platform) withAddresses(ctx context.Context, claims []Claim, within time.Duration) []Claim {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	for p.ingress != nil && slices.ContainsFunc(claims, func(c Claim) bool { return c.exposing }) {
		select {
		case <-ctx.Done():
			return claims
		case <-time.After(pollClaims):
			claims = p.states(ctx, claims, nil)
		}
	}
	return claims
}

// isPermanent reports whether retrying an apply cannot fix the error. A missing tenant namespace and a quota whose status is not yet
// computed are transient.
func isPermanent(err error) bool {
	uncounted := err != nil && strings.Contains(err.Error(), "status unknown for quota")
	return kerrors.IsInvalid(err) || kerrors.IsBadRequest(err) || kerrors.IsForbidden(err) && !uncounted
}

// applyNext applies objects until one fails, and returns those that are not applied yet.
func (p *Platform) applyNext(ctx context.Context, todo []*unstructured.Unstructured) ([]*unstructured.Unstructured, error) {
	for i, o := range todo {
		err := p.Plane.Client().Apply(ctx, client.ApplyConfigurationFromUnstructured(o.DeepCopy()), client.FieldOwner("steading-local"), client.ForceOwnership)
		if err != nil {
			return todo[i:], fmt.Errorf("cannot apply %s: %w", claimOf(o), err)
		}
	}
	return nil, nil
}

func objectsOf(path string) ([]*unstructured.Unstructured, error) {
	files, err := manifests(path)
	if err != nil {
		return nil, err
	}
	var objects []*unstructured.Unstructured
	for _, f := range files {
		o, err := local.ReadObjects(f)
		if err != nil {
			return nil, err
		}
		objects = append(objects, o...)
	}
	return objects, nil
}

func claimsAmong(objects []*unstructured.Unstructured) []Claim {
	var claims []Claim
	for _, o := range objects {
		if o.GroupVersionKind().Group == claimGroup {
			claims = append(claims, claimOf(o))
		}
	}
	return claims
}

func claimOf(o *unstructured.Unstructured) Claim {
	return Claim{GVK: o.GroupVersionKind(), Namespace: o.GetNamespace(), Name: o.GetName()}
}

// states returns the current state of each claim. obstacle is the last apply error, and becomes the message of each claim that does not
// exist yet.
func (p *Platform) states(ctx context.Context, claims []Claim, obstacle error) []Claim {
	if ctx.Err() != nil {
		return claims
	}
	states := make([]Claim, 0, len(claims))
	for _, c := range claims {
		u := &unstructured.Unstructured{}
		u.SetGroupVersionKind(c.GVK)
		err := p.Plane.Client().Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: c.Name}, u)
		switch {
		case ctx.Err() != nil:
			states = append(states, c)
		case kerrors.IsNotFound(err):
			missing := Claim{GVK: c.GVK, Namespace: c.Namespace, Name: c.Name, Reason: reasonNotApplied}
			if obstacle != nil {
				missing.Message = obstacle.Error()
			}
			states = append(states, missing)
		case err != nil:
			states = append(states, Claim{GVK: c.GVK, Namespace: c.Namespace, Name: c.Name, Reason: "NotReadable", Message: err.Error()})
		default:
			states = append(states, stateOf(u))
		}
	}
	return states
}

// AllClaims returns the state of every claim of every kind.
func (p *Platform) AllClaims(ctx context.Context) ([]Claim, error) {
	xrds := &xpextensionsv1.CompositeResourceDefinitionList{}
	if err := p.Plane.Client().List(ctx, xrds); err != nil {
		return nil, fmt.Errorf("cannot list XRDs: %w", err)
	}
	var claims []Claim
	for i := range xrds.Items {
		gvk := xrds.Items[i].GetClaimGroupVersionKind()
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(gvk)
		if err := p.Plane.Client().List(ctx, list); err != nil {
			if meta.IsNoMatchError(err) {
				continue
			}
			return nil, fmt.Errorf("cannot list claims: %w", err)
		}
		for i := range list.Items {
			claims = append(claims, stateOf(&list.Items[i]))
		}
	}
	return claims, nil
}

// waitOffered waits until the claims of all XRDs are served.
func (p *Platform) waitOffered(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, offerTimeout)
	defer cancel()
	for {
		missing, err := p.notOffered(ctx)
		if err == nil && missing == "" {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("the claim CRDs are not available: %s: %w", missing, err)
		case <-time.After(pollClaims):
		}
	}
}

// notOffered describes the first XRD whose claim is not served yet, or returns "".
func (p *Platform) notOffered(ctx context.Context) (string, error) {
	xrds := &xpextensionsv1.CompositeResourceDefinitionList{}
	if err := p.Plane.Client().List(ctx, xrds); err != nil {
		return "", err
	}
	for i := range xrds.Items {
		x := &xrds.Items[i]
		if c := x.Status.GetCondition(xpextensionsv1.TypeOffered); c.Status != corev1.ConditionTrue {
			return fmt.Sprintf("XRD %s is not offered: %s %s", x.GetName(), c.Reason, c.Message), nil
		}
	}
	return "", nil
}

// logChanges prints the claim states and the apply error that changed since the last call.
func (p *Platform) logChanges(claims []Claim, obstacle error, said map[string]string) {
	if obstacle != nil && said[""] != obstacle.Error() {
		said[""] = obstacle.Error()
		p.logDetail(waitingFor(obstacle))
	}
	for _, c := range claims {
		state := c.describe()
		if c.Reason == reasonNotApplied {
			continue
		}
		if said[c.String()] != state {
			said[c.String()] = state
			p.logDetail(c.String() + ": " + state)
		}
	}
}

// waitingFor formats an apply error as a progress message. A missing namespace is not shown as an error, because every start waits for the
// tenants' namespaces.
func waitingFor(obstacle error) string {
	if status, ok := errors.AsType[*kerrors.StatusError](obstacle); ok && kerrors.IsNotFound(status) {
		if d := status.ErrStatus.Details; d != nil && d.Kind == "namespaces" {
			return "waiting for namespace " + d.Name
		}
	}
	return "waiting: " + obstacle.Error()
}

func (c Claim) describe() string {
	switch {
	case c.Ready && (c.Phase == "" || c.Phase == "Ready"):
		return "ready"
	case c.Ready:
		return "ready, " + c.Phase
	}
	parts := slices.DeleteFunc([]string{c.Phase, c.Reason, c.Message}, func(s string) bool { return s == "" })
	return strings.Join(parts, ": ")
}

func notReady(claims []Claim, within time.Duration) error {
	var why []string
	for _, c := range claims {
		if !c.Ready {
			why = append(why, c.String()+" is not ready: "+c.describe())
		}
	}
	return fmt.Errorf("%s: waited %s", strings.Join(why, "; "), within)
}

func stateOf(u *unstructured.Unstructured) Claim {
	c := Claim{GVK: u.GroupVersionKind(), Namespace: u.GetNamespace(), Name: u.GetName(), Created: u.GetCreationTimestamp().Time}
	c.Phase, _, _ = unstructured.NestedString(u.Object, "status", "phase")
	// Show Stopped as the phase: a stopped environment keeps the phase Running, and the table has no column for status.power.
	if power, _, _ := unstructured.NestedString(u.Object, "status", "power"); c.Phase == "Running" && power == "Stopped" {
		c.Phase = power
	}
	if link, _, _ := unstructured.NestedString(u.Object, "status", "url"); strings.Contains(link, ".localhost:") {
		c.URL = link
	}
	conditions := conditionsOf(u)
	c.exposing = slices.ContainsFunc(conditions, func(c metav1.Condition) bool { return c.Type == "Exposed" && c.Reason == "Exposing" })
	i := slices.IndexFunc(conditions, func(c metav1.Condition) bool { return c.Type == "Ready" })
	if i < 0 {
		c.Reason = "NotSeen"
		c.Message = "no controller has reconciled the claim yet"
		return c
	}
	r := conditions[i]
	switch {
	case r.Status == metav1.ConditionTrue && r.ObservedGeneration == u.GetGeneration():
		c.Ready = true
		return c
	case r.Status == metav1.ConditionTrue:
		c.Reason = "Outdated"
		c.Message = fmt.Sprintf("ready as of generation %d, but the current generation is %d", r.ObservedGeneration, u.GetGeneration())
		return c
	}
	worst := worstOf(conditions, r)
	message, _, _ := unstructured.NestedString(u.Object, "status", "message")
	c.Reason, c.Message = worst.Type+" "+worst.Reason, cmp.Or(worst.Message, message)
	return c
}

// worstOf returns the condition that best explains why a claim is not ready. That is Synced if it is not True. Otherwise it is the first of
// Steading's own conditions that is not True, or Ready if there is none. A condition without a message only waits for another condition,
// so one with a message takes precedence.
func worstOf(conditions []metav1.Condition, ready metav1.Condition) metav1.Condition {
	worst := ready
	for _, c := range conditions {
		switch {
		case c.Status == metav1.ConditionTrue, c.Type == "Ready":
		case c.Type == "Synced":
			return c
		case worst.Type == "Ready", worst.Message == "" && c.Message != "":
			worst = c
		}
	}
	return worst
}

func conditionsOf(u *unstructured.Unstructured) []metav1.Condition {
	status := struct {
		Status struct {
			Conditions []metav1.Condition `json:"conditions"`
		} `json:"status"`
	}{}
	// A malformed status counts as empty.
	_ = runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, &status)
	return status.Status.Conditions
}
