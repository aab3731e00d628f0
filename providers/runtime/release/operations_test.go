package release

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"testing"

	helmrelease "helm.sh/helm/v3/pkg/release"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

func TestOnlyDeletionOrAChangedFirstInstallInterruptsAHook(t *testing.T) {
	for name, tc := range map[string]struct{ served, deleted, goesOn bool }{
		"ChangeOfAFirstInstall": {}, "ChangeOfAnUpgrade": {served: true, goesOn: true}, "Deletion": {served: true, deleted: true},
	} {
		t.Run(name, func(t *testing.T) {
			w, hook := newWorld(t), rollout.Progress{Reason: steading.ReasonRollingOut, Message: "a hook runs"}
			if tc.served {
				w.mg.Status.AtProvider.Deployed = &v1alpha1.Deployed{}
			}
			w.e.operations.begin(keyOf(w.mg), deploying, one, func(context.Context) (*steading.ChosenImage, error) {
				<-t.Context().Done()
				return nil, context.Canceled
			})
			w.e.operations.progress(keyOf(w.mg), hook)
			if w.pass(); w.mg.Status.AtProvider.Message != hook.Message || !w.e.operations.progress(keyOf(w.mg), hook) {
				t.Errorf("got %+v, want the hook named and left to run", w.mg.Status.AtProvider)
			}
			if w.want(fixture.Parameters("2")); tc.deleted {
				w.mg.DeletionTimestamp = &metav1.Time{Time: now}
			}
			if w.pass(); w.e.operations.progress(keyOf(w.mg), hook) != tc.goesOn {
				t.Errorf("want it to go on: %t", tc.goesOn)
			}
		})
	}
}

// A broken connection during an upgrade causes no rollback, because it does not mean that the new version is bad.
func TestABrokenConnectionDoesNotCauseARollback(t *testing.T) {
	lost := &url.Error{Op: "Patch", URL: "https://127.0.0.1/", Err: errors.New("stream error")}
	cases := map[string]struct {
		reason   string
		err      error
		attempts int
		want     nextAction
	}{
		"Lost":    {"The upgrade is tried again.", fmt.Errorf("cannot upgrade: %w", lost), 1, deploy},
		"Busy":    {"So it is when the API server is busy.", kerrors.NewTooManyRequestsError("later"), 1, deploy},
		"Often":   {"What never gets through has failed.", lost, transientAttempts, rollback},
		"Refused": {"What the API server refuses has failed.", kerrors.NewBadRequest("no"), 1, rollback},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			s := observation{
				parameters: fixture.Parameters("2"), usable: true, now: now,
				history:   helm.History{rec(1, helmrelease.StatusDeployed, one), rec(2, helmrelease.StatusFailed, two)},
				operation: &operation{kind: deploying, request: two, err: tc.err, attempts: tc.attempts},
				status:    v1alpha1.ReleaseObservation{Deployed: &v1alpha1.Deployed{Version: "1", Power: steading.PowerRunning, Revision: 1}},
			}
			if have := s.evaluate(); have.act != tc.want {
				t.Errorf("%s have %+v", tc.reason, have)
			}
		})
	}
}
