package savecheck

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestOnlyServersThatMaySaveAreQueried(t *testing.T) {
	services := []steading.Service{
		{Name: "plain", Image: "redis:7"},
		{Name: "port", Image: "valkey/valkey:8", Args: []string{"--port", "7000", "--dir", "/keys"}},
		{Name: "custom", Image: "debian:12", Command: []string{"sh", "-c", "exec redis-server --requirepass hunter2"}},
		{Name: "volatile", Image: "redis:7", Args: []string{"--save", ""}},
		{Name: "client", Image: "redis:7", Command: []string{"redis-cli", "monitor"}},
		{Name: "web", Image: "node:22"},
	}
	got := map[string]string{}
	failure := Run(t.Context(), steading.Containers(nil, services, false), func(_ context.Context, c steading.Container, command []string) ([]byte, error) {
		got[c.Name] = strings.Join(command[1:], " ")
		return nil, errors.New("the node is unreachable")
	})
	want := map[string]string{"plain": "redis-save 6379 /data", "port": "redis-save 7000 /keys", "custom": "redis-save 6379 /data"}
	if diff := cmp.Diff(want, got); diff != "" || failure != (Failure{}) {
		t.Errorf("got %+v, and the commands (-want +got):\n%s", failure, diff)
	}
}

func TestAFailureNamesTheVolumeAndItsField(t *testing.T) {
	queue := steading.Service{Name: "queue", Image: "redis:7"}
	queue.Mounts = []steading.Mount{{Volume: "cache", Path: "/data"}}
	got := Run(t.Context(), steading.Containers(nil, []steading.Service{queue}, true), func(context.Context, steading.Container, []string) ([]byte, error) {
		return []byte(`{"unsaved": true, "dir": "/data", "volume": "is full"}`), nil
	})
	want := Failure{
		Cause:  "Redis in service queue cannot save its keys to volume cache, which is full",
		Remedy: "delete files on volume cache, or raise x-steading.size of volume cache (spec.volumes in a claim)",
	}
	if got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
