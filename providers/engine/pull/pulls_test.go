package pull

import (
	"context"
	"errors"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/mock"
)

const takes = 5 * time.Minute

var errRefused = errors.New("refused")

// slow is a node whose registry requires a login.
type slow struct{ engine.Images }

func (s slow) Pull(ctx context.Context, name string, logins engine.Logins) error {
	if time.Sleep(takes); len(logins) == 0 {
		return errRefused
	}
	return s.Images.Pull(ctx, name, logins)
}

func TestAPullOutlastsItsReconcileAndIsRepeatedLater(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		enqueued, on, logins, began := make(chan client.ObjectKey), slow{mock.New(nil)}, engine.Logins{}, time.Now()
		p := New(func(key client.ObjectKey) { enqueued <- key })
		ensure := func(want error) {
			t.Helper()
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			if err := p.Ensure(ctx, on, Request{Image: "web"}, func() (engine.Logins, error) { return logins, nil }); !errors.Is(err, want) {
				t.Errorf("got %v, want %v", err, want)
			}
		}
		ensure(ErrInProgress)
		ensure(ErrInProgress)
		<-enqueued
		ensure(errRefused)
		<-enqueued
		logins["docker.io"] = engine.Login{}
		ensure(ErrInProgress)
		<-enqueued
		ensure(nil)
		if got := time.Since(began); got != 2*takes+retryDelay {
			t.Errorf("it took %s, want %s", got, 2*takes+retryDelay)
		}
	})
}

func TestConcurrentPullsOnANodeAreLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const images = 2*maxPulls + 1
		queue, on, began := make(chan client.ObjectKey, 100), slow{mock.New(nil)}, time.Now()
		p := New(func(key client.ObjectKey) { queue <- key })
		for i := range images {
			queue <- client.ObjectKey{Name: "web" + strconv.Itoa(i)}
		}
		logins := func() (engine.Logins, error) { return engine.Logins{"docker.io": {}}, nil }
		for done := map[string]bool{}; len(done) < images; {
			if key := <-queue; p.Ensure(t.Context(), on, Request{For: key, Image: key.Name}, logins) == nil {
				done[key.Name] = true
			}
		}
		if got := time.Since(began); got != 3*takes {
			t.Errorf("it took %s, want %s", got, 3*takes)
		}
	})
}

// movingTag is a node whose only image gets the ID in registry when it is pulled. The pull fails if registry is empty.
type movingTag struct {
	engine.Images
	have     engine.Image
	registry string
	pulls    int
}

func (m *movingTag) Image(context.Context, string) (engine.Image, error) { return m.have, nil }

func (m *movingTag) Pull(context.Context, string, engine.Logins) error {
	m.pulls++
	if m.registry == "" {
		return errRefused
	}
	m.have.ID = m.registry
	return nil
}

func TestARefreshPullsATagThatTheNodeHasOnce(t *testing.T) {
	pulled := engine.Image{ID: "old", Digests: []string{"sha256:1"}}
	for name, tc := range map[string]struct {
		on                movingTag
		refresh, recorded string
		pulls             int
	}{
		"Moved":        {movingTag{have: pulled, registry: "new"}, "1", "new", 1},
		"Unchanged":    {movingTag{have: pulled, registry: "old"}, "1", "", 1},
		"RegistryDown": {movingTag{have: pulled}, "1", "", 1},
		"BuiltOnNode":  {movingTag{have: engine.Image{ID: "old"}, registry: "new"}, "1", "", 0},
		"NoRefresh":    {movingTag{have: pulled, registry: "new"}, "", "", 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			p, recorded := New(func(client.ObjectKey) {}), ""
			p.Pulled = func(_ string, image v1alpha1.PulledImage) { recorded = image.ID }
			var err error
			for range 3 {
				err = p.Ensure(t.Context(), &tc.on, Request{Image: "web", Refresh: tc.refresh}, func() (engine.Logins, error) { return engine.Logins{}, nil })
				synctest.Wait()
			}
			if err != nil || tc.on.pulls != tc.pulls || recorded != tc.recorded {
				t.Errorf("%s: got %v after %d pulls, and recorded %q", name, err, tc.on.pulls, recorded)
			}
			time.Sleep(2 * retryDelay)
		})
	}
}
