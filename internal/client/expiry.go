package client

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/display"
	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/internal/problem"
	"github.com/steading-dev/steading/internal/shellword"
)

const (
	day = 24 * time.Hour
	// postponement is how much longer the advised command keeps an environment.
	postponement = 7 * day
	// ageTolerance covers the delay between the creation of a claim and that of its Placement, from which admission counts the age.
	ageTolerance = time.Hour
)

// WarnOfExpiry reports a warning through [WithWarnings] if an environment expires soon. Otherwise it sends no request.
func (c *Client) WarnOfExpiry(ctx context.Context, e *steading.Environment) {
	if ExpiresSoon(e, time.Now()) {
		warn(ctx, c.ExpiryWarning(ctx, e))
	}
}

// ExpiryWarning returns when an environment expires and how the caller can postpone that. [ExpiresSoon] must be true for e.
func (c *Client) ExpiryWarning(ctx context.Context, e *steading.Environment) string {
	end := e.Status.Schedule.ExpiresAt.Time
	return fmt.Sprintf("%s expires at %s, when its data is deleted. To postpone the expiry, %s", NameOf(e), display.Date(end), c.howToPostpone(ctx, e, end))
}

// ExpiresSoon reports whether an environment's expiry deserves a warning. It is false for a builder, which contains only a cache.
func ExpiresSoon(e *steading.Environment, now time.Time) bool {
	s := e.Status.Schedule
	if s == nil || s.ExpiresAt == nil || s.Is(steading.ScheduleExpired) || e.DeletionTimestamp != nil || e.Spec.Builder != nil {
		return false
	}
	return s.Expiring || s.ExpiresAt.Sub(now) <= problem.ExpiryNotice // Expiring does not depend on this computer's clock.
}

func (c *Client) howToPostpone(ctx context.Context, e *steading.Environment, end time.Time) string {
	if limit := c.maxAge(ctx, e); limit != "" && e.CreationTimestamp.Add(limit.Duration()).Before(end.Add(ageTolerance)) {
		return fmt.Sprintf("ask the platform's operator to raise the Tenant's spec.environments.maxAge, which is %s", limit)
	}
	if e.Annotations[names.AnnotationPullRequest] != "" {
		return "push a commit to the pull request, or run its CI job again"
	}
	patch := patchToKeep(e, end.Add(postponement))
	if gitops.ToolOf(e) != gitops.None {
		return "merge this into the environment's manifest in git: " + patch
	}
	command := fmt.Sprintf("kubectl patch environment %s -n %s --type merge -p %s", e.Name, e.Namespace, shellword.Quote(patch))
	if e.Spec.Person == c.UserName(ctx) || !c.InTeam(ctx, e.Namespace) {
		return "run: " + command
	}
	return fmt.Sprintf("ask %s to run: %s", cmp.Or(e.Spec.Person, "an owner of the tenant"), command)
}

// maxAge returns the Tenant's limit on the age of its environments. It returns "" if there is none, or if the Tenant cannot be read.
func (c *Client) maxAge(ctx context.Context, e *steading.Environment) steading.Period {
	tenant, err := Get[steading.Tenant](ctx, c, Ref{Resource: Tenants, Namespace: names.SystemNamespace, Name: TenantOf(e)})
	if err != nil || tenant.Spec.Environments == nil {
		return ""
	}
	return tenant.Spec.Environments.MaxAge
}

// patchToKeep returns a JSON merge patch with which an environment expires no earlier than the given time. The earlier of spec.expireAfter
// and spec.expireAt applies, so the patch raises both if both are set. If neither is set, it overrides the Tenant's default.
func patchToKeep(e *steading.Environment, until time.Time) string {
	var patch struct {
		Spec struct {
			ExpireAfter steading.Period `json:"expireAfter,omitempty"`
			ExpireAt    *metav1.Time    `json:"expireAt,omitempty"`
		} `json:"spec"`
	}
	age := until.Sub(e.CreationTimestamp.Time)
	switch after := e.Spec.ExpireAfter; {
	case after.Duration() >= age:
		patch.Spec.ExpireAfter = after
	case after != "", e.Spec.ExpireAt == nil:
		patch.Spec.ExpireAfter = steading.Period(fmt.Sprintf("%.0fd", math.Ceil(float64(age)/float64(day))))
	}
	patch.Spec.ExpireAt = e.Spec.ExpireAt
	if at := e.Spec.ExpireAt; at != nil && at.Time.Before(until) {
		patch.Spec.ExpireAt = &metav1.Time{Time: until}
	}
	text, _ := json.Marshal(patch) //nolint:errchkjson // A period and a time can always be encoded.
	return string(text)
}
