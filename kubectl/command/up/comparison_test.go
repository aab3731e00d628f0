package up

import (
	"slices"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/project/compose"
	"github.com/steading-dev/steading/test/harness/fieldwalk"
)

func TestRunComparesEachFieldThatAffectsItsCommand(t *testing.T) {
	irrelevant := []string{
		// These fields identify the service, or are not set by a compose file.
		"Name", "Update", "EnvFrom", "Setup", "ExtendedResources", "Mounts.Revision",
		// These fields apply only to the service's own process.
		"Once", "Restart", "Retries", "Ready", "Init", "Terminal", "StopTimeoutSeconds", "PostStart", "PreStop", "DependsOn",
		// These fields affect only other containers, or backups.
		"Ports", "Aliases", "Share", "Stores", "Hooks",
		// The content is compared instead of these references.
		"Env.From", "Files.From",
	}
	c := &comparison{stack: compose.NewStack("dev")}
	differs := func(was, now steading.Service) bool {
		return len(c.containerKeys(t.Context(), was, now))+len(c.processKeys(t.Context(), was, now, false)) > 0
	}
	var s steading.Service
	fieldwalk.Each(t, &s, func(field string, set func()) {
		field = strings.TrimPrefix(strings.TrimPrefix(field, "Links."), "Common.")
		if slices.ContainsFunc(irrelevant, func(name string) bool { return strings.HasPrefix(field+".", name+".") }) {
			return
		}
		before := *s.DeepCopy()
		set()
		if !differs(before, s) && !differs(s, before) {
			t.Errorf("run ignores a change of %s: compare the field in containerKeys or processKeys, or list it in this test as irrelevant", field)
		}
	})
}
