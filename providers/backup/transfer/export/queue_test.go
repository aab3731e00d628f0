package export

import (
	"fmt"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
)

func TestTheOldestExportsGetTheFreeSlots(t *testing.T) {
	export := func(tenant string, created int64, p v1alpha1.Progress) v1alpha1.TenantExport {
		x := v1alpha1.TenantExport{ObjectMeta: metav1.ObjectMeta{Namespace: tenant, Name: fmt.Sprint("x", created), CreationTimestamp: metav1.Unix(created, 0)}}
		x.Status.Environments = []v1alpha1.EnvironmentExport{{Progress: p}}
		Summarize(&x)
		return x
	}
	queued := v1alpha1.Progress{Phase: v1alpha1.Pending, Queued: true}
	next := nextInLine([]v1alpha1.TenantExport{
		export("a", 10, queued), export("c", 12, queued), export("b", 11, queued), export("a", 9, queued),
		export("c", 1, v1alpha1.Progress{Phase: v1alpha1.Complete}),
		export("c", 2, v1alpha1.Progress{Phase: v1alpha1.Running, Task: "uid"}),
		export("c", 13, v1alpha1.Progress{Phase: v1alpha1.Pending, Message: "waiting for TenantRestore undo"}),
	})
	if have, want := fmt.Sprint(next), "[a/x9 b/x11 c/x13]"; have != want {
		t.Errorf("got %s, want %s", have, want)
	}
}
