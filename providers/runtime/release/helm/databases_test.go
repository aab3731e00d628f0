package helm

import (
	"fmt"
	"testing"

	"github.com/steading-dev/steading/providers/runtime/render"
)

func TestChangesDatabase(t *testing.T) {
	before := map[string]string{"db": "docker.io/bitnami/postgresql:16", "web": "shop:1", "cache": "memcached:1"}
	for name, tc := range map[string]struct {
		after map[string]string
		want  bool
	}{
		"another tag":            {map[string]string{"db": "docker.io/bitnami/postgresql:17"}, true},
		"an image of one's own":  {map[string]string{"db": "shop-db:1"}, true},
		"renamed with a new tag": {map[string]string{"primary": "docker.io/bitnami/postgresql:17"}, true},
		"renamed":                {map[string]string{"primary": before["db"]}, false},
		"pinned":                 {map[string]string{"db": before["db"] + "@sha256:1"}, false},
		"removed":                {map[string]string{"web": "shop:1"}, false},
		"a second database":      {map[string]string{"db": before["db"], "search": "opensearch:3"}, false},
		"other images":           {map[string]string{"db": before["db"], "web": "shop:2", "cache": "memcached:2"}, false},
	} {
		if have := changesDatabase(before, tc.after); have != tc.want {
			t.Errorf("%s: have %t", name, have)
		}
	}
}

func TestAFullStartAfterAQuickStartChangesNoDatabase(t *testing.T) {
	const pinned = "postgres:16@sha256:aa"
	for _, tc := range []struct {
		leftOut, next string
		changes       bool
	}{
		{"{}", "postgres:16", false},
		{"{}", "postgres:17", true},
		{"{}", "postgres:16@sha256:bb", true},
		{"", "postgres:16", true},
	} {
		const deployment = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: db, annotations: {steading.dev/left-out: %q}},
  spec: {template: {spec: {containers: [{name: service, image: %q}]}}}}`
		before, err := render.Objects(fmt.Appendf([]byte("---\n"), deployment, tc.leftOut, pinned))
		next, failure := render.Objects(fmt.Appendf([]byte("---\n"), deployment, "", tc.next))
		if err != nil || failure != nil {
			t.Fatal(err, failure)
		}
		if after := serversIn(next); changesDatabase(unpinned(before, after), after) != tc.changes {
			t.Errorf("%+v has the opposite result", tc)
		}
	}
}
