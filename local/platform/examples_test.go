package platform

import (
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/local"
)

func TestExamplesHaveBackupsOnlyWithProviderBackup(t *testing.T) {
	hasBackups := func(o *unstructured.Unstructured) bool {
		_, found, _ := unstructured.NestedMap(o.Object, "spec", "backup")
		return found
	}
	for provider, want := range map[string]bool{Provider: false, BackupProvider: true} {
		p := &Platform{options: Options{Node: local.NodeKWOK, Providers: []string{provider}}, Registry: &local.Registry{}}
		all, err := p.examples(t.Context(), "../../cluster/examples")
		if got := slices.ContainsFunc(all, hasBackups); err != nil || got != want {
			t.Errorf("with %s: got backups %t and error %v, want %t", provider, got, err, want)
		}
	}
}
