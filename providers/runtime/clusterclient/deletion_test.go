package clusterclient

import (
	"context"
	"errors"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// While a cluster is unreachable, an environment's managed resources must not overwrite each other's message on the claim.
func TestOnlyOneBlockedResourceReportsToTheClaim(t *testing.T) {
	s := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{steading.AddToScheme, metav1.AddMetaToScheme} {
		if err := add(s); err != nil {
			t.Fatal(err)
		}
	}
	e := &steading.Environment{ObjectMeta: metav1.ObjectMeta{
		Namespace: "tenant-acme", Name: "dev", DeletionTimestamp: new(metav1.Now()), Finalizers: []string{"example.com/hold"},
	}}
	writes := 0
	c := fake.NewClientBuilder().WithScheme(s).WithObjects(e).WithStatusSubresource(e).WithInterceptorFuncs(interceptor.Funcs{
		SubResourceUpdate: func(ctx context.Context, c client.Client, sub string, o client.Object, opts ...client.SubResourceUpdateOption) error {
			writes++
			return c.SubResource(sub).Update(ctx, o, opts...)
		},
	}).Build()
	events := record.NewFakeRecorder(32)
	claims := framework.NewClaimReporter(c, c, events)
	parts := map[string]resource.Managed{
		"release acme-devops cannot be uninstalled yet": &v1alpha1.Release{},
		"release db cannot be uninstalled yet":          &v1alpha1.Release{},
		"namespace acme-dev cannot be deleted yet":      &v1alpha1.Boundary{},
	}
	holdUp := func(err error) {
		t.Helper()
		for range 3 {
			for what, mg := range parts {
				if _, herr := ReportBlocked(t.Context(), claims, mg, framework.EnvironmentClaim(v1alpha1.ClaimReference{Namespace: e.Namespace, Name: e.Name}), "uid", what, err); herr != nil {
					t.Fatal(herr)
				}
				if said := mg.GetCondition(steading.ConditionDeletionBlocked).Message; said != what+": "+err.Error() {
					t.Errorf("the part itself says %q", said)
				}
			}
		}
	}
	holdUp(errors.New("no answer"))
	if writes != 1 || len(events.Events) != 1 {
		t.Errorf("got %d writes and %d events, want one of each", writes, len(events.Events))
	}
	holdUp(errors.New("no such host"))
	if writes != 2 || len(events.Events) != 2 {
		t.Errorf("got %d writes and %d events after other words for the reason, want two of each", writes, len(events.Events))
	}
	holdUp(&UnreachableError{Context: "acme-edge", Err: credentialRefusedError{}})
	if writes != 3 || len(events.Events) != 3 {
		t.Errorf("got %d writes and %d events after another reason, want three of each", writes, len(events.Events))
	}
}
