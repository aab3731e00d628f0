package workload

import (
	"errors"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
)

func TestDockersErrorsGetARemedy(t *testing.T) {
	w := &v1alpha1.Workload{}
	w.Spec.ForProvider.Environment, w.Status.AtProvider.PinnedImage = &v1alpha1.WorkloadEnvironment{}, "built:1@sha256:1"
	step := func(err error) error { return explain(w, err) }
	pull := func(image string) func(error) error {
		return func(err error) error { return explainPull(w, image, err) }
	}
	for _, tc := range []struct {
		explain      func(error) error
		docker, want string
	}{
		{step, "could not find an available, non-overlapping IPv4 address pool among the defaults", "default-address-pools"},
		{step, "all predefined address pools have been fully subnetted", "default-address-pools"},
		{step, "listen tcp4 203.0.113.7:20001: bind: cannot assign requested address", "spec.machine.address"},
		{step, "Bind for 10.0.0.7:20001 failed: port is already allocated", "stop that process"},
		{step, `exec: "serve": executable file not found in $PATH: unknown`, "spec.runtime.command"},
		{step, "write /var/lib/docker/tmp/x: no space left on device", "disk is full"},
		{step, "something new", "something new"},
		{pull("shop:1"), "pull access denied for shop, repository does not exist or may require 'docker login'", "pullSecretRef"},
		{pull("shop:1"), "manifest for shop:1 not found: manifest unknown", "correct spec.runtime.image"},
		{pull("built:1@sha256:1"), "pull access denied for built", "specify another tag in spec.runtime.image"},
	} {
		cause := errors.New(tc.docker)
		if got := tc.explain(cause); !strings.Contains(got.Error(), tc.want) || !errors.Is(got, cause) {
			t.Errorf("got %q, want %q and docker's own words", got, tc.want)
		}
	}
}
