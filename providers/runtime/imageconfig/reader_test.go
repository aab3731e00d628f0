package imageconfig

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
)

// slow is a fake registry with these delays for a digest and for a configuration.
type slow struct{ digest, config time.Duration }

func wait(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}

func (s slow) Digest(ctx context.Context, _ string) (string, error) {
	return "sha256:aa", wait(ctx, s.digest)
}

func (s slow) Config(ctx context.Context, _, _ string) (v1.Config, error) {
	return v1.Config{}, wait(ctx, s.config)
}

func TestOnlyARepeatedlyUnresponsiveRegistryIsSkipped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := NewReader()
		for i, step := range []struct {
			registry slow
			read     bool
		}{
			{slow{config: 20 * time.Second}, true},
			{slow{digest: time.Hour}, false},
			{slow{}, true},
			{slow{digest: time.Hour}, false},
			{slow{digest: time.Hour}, false},
			{slow{}, false},
		} {
			time.Sleep(time.Second)
			if got := r.Update(t.Context(), step.registry, Facts{Image: "db:1"}); (got.Digest != "") != step.read {
				t.Errorf("step %d: got %+v", i, got)
			}
		}
	})
}

// withUser is a registry whose images have this USER.
type withUser string

func (withUser) Digest(context.Context, string) (string, error) { return "sha256:aa", nil }

func (u withUser) Config(context.Context, string, string) (v1.Config, error) {
	return v1.Config{User: string(u)}, nil
}

func TestOnlyANumericGroupIsRecorded(t *testing.T) {
	for user, want := range map[withUser]string{"": "", "7": "", "7:99": "99", "app:0": "0", "app:staff": "", "7:-1": "", "7:4294967295": ""} {
		if got := NewReader().Update(t.Context(), user, Facts{Image: "db:1"}); got.Group != want {
			t.Errorf("USER %s has the group %q, want %q", user, got.Group, want)
		}
	}
}
