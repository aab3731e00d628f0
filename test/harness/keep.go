package harness

import (
	"path"
	"sync"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// keeping holds the names of the tests that called [Keep].
var keeping sync.Map

// Keep skips the cleanup of the objects that a test and its subtests create, because deleting a tenant takes many requests. The objects
// stay until the platform stops. Use it for objects that end up idle, unless providers restart often afterwards. Runner pools are still
// deleted, because they poll.
func Keep(t *testing.T) {
	t.Helper()
	keeping.Store(t.Name(), true)
}

func keeps(test string, o client.Object) bool {
	if _, polls := o.(*steading.RunnerPool); polls {
		return false
	}
	for ; test != "."; test = path.Dir(test) {
		if _, ok := keeping.Load(test); ok {
			return true
		}
	}
	return false
}
