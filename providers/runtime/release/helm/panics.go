package helm

import (
	"fmt"
	"runtime"
	"runtime/debug"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// Guard calls run, and returns a panic as an error. A panic in any goroutine would terminate the provider for all tenants, and again after
// each restart.
func Guard(run func() error) (err error) {
	defer func() {
		value := recover()
		if value == nil {
			return
		}
		// Show only the messages of Go's runtime, because any other value may quote a secret.
		cause := fmt.Sprintf("a panic of type %T", value)
		if failure, ok := value.(runtime.Error); ok {
			cause = failure.Error()
		}
		err = errors.Errorf("the Helm operation crashed with %s: have an operator report the stack trace in provider-runtime's log", cause)
		log.Log.Error(err, "Recovered from a panic", "stack", string(debug.Stack()))
	}()
	return run()
}
