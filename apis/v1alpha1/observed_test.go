package v1alpha1

import (
	"testing"

	"k8s.io/apimachinery/pkg/util/json"

	"github.com/steading-dev/steading/apis/names"
)

func TestAClaimAndItsCompositeHaveOneDigest(t *testing.T) {
	message := func(text, awake string) string {
		var spec map[string]any
		if err := json.Unmarshal([]byte(text), &spec); err != nil {
			t.Fatal(err)
		}
		return ObservedMessage(spec, map[string]string{names.AnnotationAwakeUntil: awake, "note": text})
	}
	const claim = `{"resourceRef": {"name": "x"}, "components": [{"values": {"id": 9007199254740993, "off": null, "none": {}}}]}`
	for name, tc := range map[string]struct {
		spec, awake string
		same        bool
	}{
		"the composite":    {spec: `{"claimRef": {"name": "y"}, "components": [{"values": {"id": 9007199254740992.0}}]}`, same: true},
		"another value":    {spec: `{"components": [{"values": {"id": 1}}]}`},
		"an unknown field": {spec: `{"later": true, "components": [{"values": {"id": 9007199254740993}}]}`},
		"a wake-up":        {spec: claim, awake: "2030-01-01T00:00:00Z"},
	} {
		if same := message(tc.spec, tc.awake) == message(claim, ""); same != tc.same {
			t.Errorf("%s: has the claim's digest: %t, want %t", name, same, tc.same)
		}
	}
}
