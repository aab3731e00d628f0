package v1alpha1

import (
	"fmt"

	"github.com/steading-dev/steading/apis/names"
)

// AskedRestart returns the annotation steading.dev/restart, truncated as in status.restart.
func (e *Environment) AskedRestart() string {
	return fmt.Sprintf("%.64s", e.Annotations[names.AnnotationRestart])
}

// AwaitsRestart reports whether the annotation requests a restart for which the environment has not been stopped yet.
func (e *Environment) AwaitsRestart() bool {
	asked := e.AskedRestart()
	return asked != "" && asked != e.Status.Restart
}
