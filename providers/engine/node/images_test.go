package node

import (
	"errors"
	"slices"
	"testing"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/mock"
)

func TestPruningRemovesOnlyUnusedImagesThatTheProviderPulled(t *testing.T) {
	ctx, on, images := t.Context(), mock.New(nil), map[string]v1alpha1.PulledImage{}
	for _, name := range []string{"owners", "needed", "old", "in-container", "previous"} {
		err := on.Pull(ctx, name, nil)
		image, missing := on.Image(ctx, name)
		if err := errors.Join(err, missing); err != nil {
			t.Fatal(err)
		}
		images[name] = v1alpha1.PulledImage{Name: name, ID: image.ID}
	}
	if _, err := on.Create(ctx, engine.Ref{}, engine.Spec{Image: "in-container"}, engine.Limits{}); err != nil {
		t.Fatal(err)
	}
	renamed, gone := v1alpha1.PulledImage{Name: "renamed", ID: images["owners"].ID}, v1alpha1.PulledImage{Name: "gone", ID: "sha256:0"}
	pulled := []v1alpha1.PulledImage{images["needed"], renamed, gone, images["old"], images["in-container"], images["previous"]}
	left, err := prune(ctx, on, pulled, map[string]bool{images["needed"].ID: true})
	if want := []v1alpha1.PulledImage{images["in-container"], images["previous"], images["needed"]}; err != nil || !slices.Equal(left, want) {
		t.Errorf("got %v, %v; want %v", left, err, want)
	}
	for name := range images {
		if _, err := on.Image(ctx, name); (err != nil) != (name == "old") {
			t.Errorf("image %s: %v", name, err)
		}
	}
}

func TestAPullIsRememberedUntilTheStatusListsIt(t *testing.T) {
	e, n, image := &Engines{}, &v1alpha1.EngineNode{}, v1alpha1.PulledImage{Name: "web", ID: "1"}
	e.RecordPull(n.Name, image)
	for i, step := range []struct {
		status  []v1alpha1.PulledImage
		missing int
	}{{nil, 1}, {nil, 1}, {[]v1alpha1.PulledImage{image}, 0}, {nil, 0}} {
		n.Status.AtProvider.PulledImages = step.status
		if got := e.pulled.missingFrom(n); len(got) != step.missing {
			t.Errorf("reconcile %d: got %v", i+1, got)
		}
	}
}
