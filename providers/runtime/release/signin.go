package release

import (
	"context"
	"fmt"
	"strconv"

	helmrelease "helm.sh/helm/v3/pkg/release"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
)

// onlyAddsSignIn reports whether a component's request differs from its deployed revision only in that it requires sign-in.
func (s observation) onlyAddsSignIn() bool {
	public, last := s.parameters, s.history.Last()
	public.BehindLogin = false
	return s.parameters.BehindLogin && public.Component != nil && last != nil && last.Status == helmrelease.StatusDeployed &&
		last.Request == digest(public, s.from...)
}

// addSignIn redeploys the objects of a component's last revision, without those that bypass sign-in. It does not render the chart again,
// because a chart with random values would then replace its pods, and possibly its passwords.
func (e *external) addSignIn(ctx context.Context, p v1alpha1.ReleaseParameters, want string, last helm.Record) error {
	h, err := e.cluster.helm(ctx, p)
	if err != nil {
		return err
	}
	h.Retain(e.retained)
	l := helm.IdentityLabels(p.Identity)
	l[helm.LabelRequest] = want
	l[helm.LabelFailed] = helm.Unset
	l[helm.LabelPower] = string(p.Power)
	l[helm.LabelWorkloads] = strconv.Itoa(last.Workloads)
	if err := h.Rollback(last.Revision, l, fmt.Sprintf("chart version %s, %s", p.Chart.Version, p.Power)); err != nil {
		return &redactedError{msg: "cannot remove the chart's routes; Helm's error is withheld, because it may contain sensitive values", err: err}
	}
	return nil
}
