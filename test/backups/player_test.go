package backups

import (
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
)

// players play the steps of all clusters.
type players struct {
	dir string
	// stalled has the action that waits, by namespace.
	stalled sync.Map
	// watched has a channel for sightings, by namespace.
	watched sync.Map
}

// playOn plays the steps of a cluster until the test ends.
func (p *players) playOn(t *testing.T, c client.Client) {
	t.Helper()
	stop, err := Player{Cluster: c, Dir: p.dir, Before: func(s Step) error {
		if action, _ := p.stalled.Load(s.Pod.Namespace); action == s.Order.Action {
			return errors.New("stalled")
		}
		wantHeld(t, s.Beside, s.Order.Host, s.VolumeClaim)
		watcher, _ := p.watched.Load(s.Pod.Namespace)
		if sightings, ok := watcher.(chan sighting); ok {
			seen, err := sight(t.Context(), s)
			if err != nil {
				return err
			}
			sightings <- seen
		}
		return nil
	}}.Start(t.Context())
	must(t, err)
	t.Cleanup(stop)
}

// wantHeld expects that the runtime is down, and that the database is up for its dump and down for a copy of its files.
func wantHeld(t *testing.T, beside []corev1.Pod, host, claim string) {
	runs := func(component string) bool {
		return slices.ContainsFunc(beside, func(p corev1.Pod) bool {
			return p.Labels[names.LabelStep] == "" && p.Labels[names.LabelComponent] == component
		})
	}
	if runs("") || strings.HasSuffix(claim, "-db-0") && runs("db") != (host != "") {
		t.Errorf("%s is copied by host %q; the runtime runs: %t, the database runs: %t", claim, host, runs(""), runs("db"))
	}
}
