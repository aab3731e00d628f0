package transfer

import (
	"testing"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

func TestARestoreInPlaceNeedsMatchingGeneratedSecrets(t *testing.T) {
	source := newWorld(t, &lostwrites.Line{})
	source.runtime.generated = map[string][]byte{"A": []byte("one"), "B": []byte("one")}
	source.want(source.export("first").Progress, v1alpha1.Complete)

	w := exported(t, &lostwrites.Line{}, source.bucket.Objects())
	w.runtime.generated = map[string][]byte{"A": []byte("two")}
	w.want(w.restore("refused", "first").Progress, v1alpha1.Failed, "another value of A than", "no data was changed",
		"clone acme/dev NEW --from first", "delete acme/dev, and then kubectl steading clone acme/dev dev --from first")
	w.wantData("two")

	w.runtime.generated = map[string][]byte{"A": []byte("one"), "C": []byte("two")}
	w.want(w.restore("matching", "first").Progress, v1alpha1.Complete)
	w.wantData("one")
	if got := string(w.runtime.generated["B"]); got != "one" {
		t.Errorf("the Task received %q for the value that only the backup has", got)
	}
}
