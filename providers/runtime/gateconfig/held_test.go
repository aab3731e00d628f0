package gateconfig

import (
	"testing"

	"github.com/steading-dev/steading/gate/route"
)

func TestARestoreNeedsConfirmationFromEveryGatePod(t *testing.T) {
	said := map[string]string{route.AnnotationHeld: "second", route.AnnotationHeldBy + "b": "first"}
	if Held(said, "second", 2) || Held(said, "third", 2) || Held(nil, "", 0) {
		t.Error("a confirmation that names no pod is accepted")
	}
	said[route.AnnotationHeldBy+"a"] = "second"
	if Held(said, "second", 2) || !Held(said, "second", 1) {
		t.Error("one pod speaks for two, or not for itself")
	}
	if ForgetHeld(said, "second"); len(said) != 2 {
		t.Errorf("%v is left", said)
	}
	if said[route.AnnotationHeldBy+"b"] = "second"; !Held(said, "second", 2) {
		t.Error("both pods have closed")
	}
}
