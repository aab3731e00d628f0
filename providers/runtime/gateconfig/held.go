package gateconfig

import (
	"maps"
	"strings"

	"github.com/steading-dev/steading/gate/route"
)

// Held reports whether every ready pod of the gate has confirmed that it blocks requests for a restore, according to the annotations of the
// route's ConfigMap. The gate of an earlier release confirms without identifying its pod, so a confirmation that names no pod is also
// accepted.
func Held(annotations map[string]string, restore string, pods int32) bool {
	var named int32
	for key, value := range annotations {
		if strings.HasPrefix(key, route.AnnotationHeldBy) && value == restore {
			named++
		}
	}
	return restore != "" && annotations[route.AnnotationHeld] == restore && (named == 0 || named >= pods)
}

// ForgetHeld removes the annotations with which gate pods confirmed restores other than the given restore, so that these annotations do not
// accumulate.
func ForgetHeld(annotations map[string]string, restore string) {
	maps.DeleteFunc(annotations, func(key, value string) bool {
		return strings.HasPrefix(key, route.AnnotationHeldBy) && value != restore
	})
}
