package release

import (
	"errors"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

// These are the digests that commit 5527fdf computed. Different digests would redeploy every environment.
func TestDigestsOfAnEarlierReleaseAreUnchanged(t *testing.T) {
	for want, got := range map[string]string{
		"2a23ef500c1bfa2e43b762f89a2682c8": digest(fixture.Parameters("1"), settings{}.version.from()...),
		"35532c507087a7b4ed9b7582e4717803": digest(fixture.Parameters("1", fixture.Stopped, func(p *v1alpha1.ReleaseParameters) { p.Docker, p.Registry = true, &steading.Registry{Prefix: "r/acme"} })),
		"6dd85f5b2ab4e12f18e973497ce04602": digest(fixture.Component("1"), "s/1"),
	} {
		if got != want {
			t.Errorf("digest %s, want %s", got, want)
		}
	}
}

func servingWorkspace(t *testing.T) *world {
	t.Helper()
	w := newWorld(t)
	w.settings.version = "a.a"
	w.want(fixture.Parameters("22", func(p *v1alpha1.ReleaseParameters) {
		p.Workspace, p.StopAfterIdle = &v1alpha1.Workspace{Runtime: &steading.Runtime{Image: "node:22"}, Share: p.Caps}, "5m"
	}))
	w.runs(nil)
	w.settle()
	return w
}

// lasts advances the clock, and checks the revision, whether changed variables are deferred, and whether the runtime is idle.
func (w *world) lasts(d time.Duration, revision int64, waits, idle bool) {
	w.t.Helper()
	for range d / (10 * time.Second) {
		w.clock.Step(10 * time.Second)
		w.settle()
	}
	if st := w.mg.Status.AtProvider; st.State != v1alpha1.ReleaseDeployed || st.Revision != revision || st.Workspace.VariablesWait != waits || st.Workspace.Idle != idle {
		w.t.Fatalf("%+v with %+v, want revision %d, waiting %t, idle %t", st, st.Workspace, revision, waits, idle)
	}
}

func TestChangedVariablesWaitUntilIdleAndACredentialDoesNot(t *testing.T) {
	w := servingWorkspace(t)
	w.sample.Sessions, w.settings.version = 1, "a.b"
	w.lasts(time.Minute, 2, false, false)
	w.settings.version = "b.b"
	w.restart()
	w.lasts(10*time.Minute, 2, true, false)
	w.sample.Sessions = 0
	w.lasts(restartAfter, 2, true, false)
	w.lasts(10*time.Second, 3, false, false)
}

func TestUnknownActivityDoesNotCountAsIdle(t *testing.T) {
	w := servingWorkspace(t)
	w.lasts(4*time.Minute, 1, false, false)
	w.lasts(time.Minute, 1, false, true)
	w.clock.Step(time.Hour)
	w.lasts(time.Minute, 1, false, false)
	w.sampleErr = errors.New("the node does not answer")
	w.lasts(10*time.Minute, 1, false, false)
	w.sampleErr, w.mg.Spec.ForProvider.Docker = nil, true
	w.lasts(10*time.Minute, 2, false, false)
}

func TestTheVersionOfSettingsDependsOnlyOnTheirData(t *testing.T) {
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "s"}}
	w := newWorld(t, secret)
	read := func(value string) (settings, error) {
		secret.Data = map[string][]byte{"A": []byte(value)}
		must(t, w.Update(t.Context(), secret))
		return tenantValues{reader: w}.readSettings(t.Context(), "tenant-acme", "", []steading.ValuesFrom{{Kind: kindSecret, Name: "s"}}, nil)
	}
	first, _ := read("hunter2")
	again, _ := read("hunter2")
	other, _ := read("hunter3")
	if first.version != again.version || first.version.variables() == other.version.variables() {
		t.Errorf("versions %s, %s, %s", first.version, again.version, other.version)
	}
	if err := first.redact(errors.New("hunter2 aHVudGVyMg==")); err.Error() != withheld+" "+withheld {
		t.Errorf("an error says %q", err)
	}
	for _, value := range []string{"a\x00", "\xff", strings.Repeat("a", maxSettings)} {
		if _, err := read(value); !errors.As(err, new(*valuesError)) {
			t.Errorf("%.8q: got %v, want it unusable", value, err)
		}
	}
	if _, err := read(strings.Repeat("a", 300<<10-1)); err == nil || !strings.Contains(err.Error(), "the largest is Secret s, with 300 KiB") {
		t.Errorf("a Secret that is too large is not named: %v", err)
	}
}
