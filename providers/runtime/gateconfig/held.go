package gateconfig

import (
	"maps"
	"strings"
	"time"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/route"
)

// ConfirmTimeout is how long the gate may take to confirm that it blocks requests for a restore for which [MustClose] is true.
const ConfirmTimeout = 30 * time.Second

// MustClose reports whether a restore must not run while a route leads to the environment's pods. That is the case if the restore has an
// afterRestore hook: the hook's container runs with data that the hook may have yet to mask.
func MustClose(restore v1alpha1.TaskParameters) bool {
	for _, hooks := range restore.DeclaredHooks {
		if len(hooks.AfterRestore) > 0 {
			return true
		}
	}
	return false
}

// Held reports whether every ready pod of the gate has confirmed that it blocks requests for a restore, according to the annotations of the
// route's ConfigMap.
func Held(annotations map[string]string, restore string, pods int32) bool {
	var named int32
	for key, value := range annotations {
		if strings.HasPrefix(key, route.AnnotationHeldBy) && value == restore {
			named++
		}
	}
	return restore != "" && annotations[route.AnnotationHeld] == restore && named >= pods
}

// ForgetHeld removes the annotations with which gate pods confirmed restores other than the given restore, so that these annotations do not
// accumulate.
func ForgetHeld(annotations map[string]string, restore string) {
	maps.DeleteFunc(annotations, func(key, value string) bool {
		return strings.HasPrefix(key, route.AnnotationHeldBy) && value != restore
	})
}
