package ensure

import (
	"reflect"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
)

// Drifted returns a predicate for the events that may need a repair: a deletion, or a change outside the status. It also passes every
// update of a terminating object, whose status shows what blocks the deletion.
func Drifted() predicate.Predicate {
	return predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false },
		UpdateFunc: func(e event.UpdateEvent) bool {
			return e.ObjectNew.GetDeletionTimestamp() != nil || !equalExceptStatus(e.ObjectOld, e.ObjectNew)
		},
	}
}

// equalExceptStatus reports whether two versions of an object are equal except for their status.
func equalExceptStatus(a, b client.Object) bool {
	x, errX := withoutStatus(a)
	y, errY := withoutStatus(b)
	return errX == nil && errY == nil && reflect.DeepEqual(x, y)
}

func withoutStatus(o client.Object) (map[string]any, error) {
	u, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	if err != nil {
		return nil, err
	}
	delete(u, "status")
	if m, ok := u["metadata"].(map[string]any); ok {
		delete(m, "resourceVersion")
		delete(m, "managedFields")
	}
	return u, nil
}
