package helm

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func TestAnUpgradeReadsItsRecordsOnce(t *testing.T) {
	c, cs := signedClient()
	for _, image := range []string{"r:1", "r:2", "r:3", "r:4"} {
		cs.ClearActions()
		must(t, c.Deploy(t.Context(), of(image, fixture.ConfigMap)))
	}
	var verbs []string
	for _, request := range cs.Actions() {
		verbs = append(verbs, request.GetVerb())
	}
	if diff := cmp.Diff([]string{"list", "delete", "create", "update", "update"}, verbs); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff([]string{"2 superseded r:2", "3 superseded r:3", "4 deployed r:4"}, c.records(t)); diff != "" {
		t.Error(diff)
	}
}
