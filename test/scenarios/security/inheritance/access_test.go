package inheritance_test

import (
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// The platform limits only an access that the claim does not state, so no command may copy the access of the source's claim.
func TestOnlyAFlagOrARecoveryStatesTheAccessOfACopy(t *testing.T) {
	for name, tc := range map[string]struct {
		derive derivation
		want   steading.Access
		routes int
	}{
		"Clone":                 {derive: plugin("clone acme/dev new")},
		"CloneOfABackup":        {derive: plugin("clone acme/dev new --from nightly")},
		"CloneOfADeletedSource": {derive: plugin("clone acme/deleted new")},
		"AgentsClone":           {derive: agent("dev", "dev")},
		"DataFrom":              {derive: plugin("up acme/new --data-from dev")},
		"DataFromWithAFlag":     {derive: plugin("up acme/new --data-from dev --access SignedIn"), want: steading.AccessSignedIn},
		"Recovery":              {derive: plugin("clone acme/deleted deleted"), want: steading.AccessPublic, routes: 1},
	} {
		t.Run(name, func(t *testing.T) {
			api := newAPIServer(t)
			output := tc.derive(t, api)
			written := api.written.Load()
			if written == nil {
				t.Fatalf("no claim was written:\n%s", output)
			}
			if got := written.Spec.Expose; got.Access != tc.want || len(got.Routes) != tc.routes {
				t.Errorf("got %+v, want the access %q and %d routes", got, tc.want, tc.routes)
			}
		})
	}
}
