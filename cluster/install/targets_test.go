package install

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestTargetClustersGetTheRequiredRolesAndPolicies checks that the clusters of contexts get the roles that are bound there, and the policies that protect
// namespaces, hosts, Services and pods, each with its binding.
func TestTargetClustersGetTheRequiredRolesAndPolicies(t *testing.T) {
	targets, err := Targets()
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, u := range targets {
		got = append(got, u.GetKind()+" "+strings.TrimSuffix(u.GetName(), ".steading.dev"))
	}
	want := []string{
		"ClusterRole steading:environment-deployer", "ClusterRole steading:environment-owner",
		"ValidatingAdmissionPolicy refuse-changing-guard-rails", "ValidatingAdmissionPolicyBinding refuse-changing-guard-rails",
		"ValidatingAdmissionPolicy refuse-changing-namespaces", "ValidatingAdmissionPolicyBinding refuse-changing-namespaces",
		"ValidatingAdmissionPolicy refuse-external-services", "ValidatingAdmissionPolicyBinding refuse-external-services",
		"ValidatingAdmissionPolicy refuse-foreign-hosts", "ValidatingAdmissionPolicyBinding refuse-foreign-hosts",
		"ValidatingAdmissionPolicy refuse-host-annotations", "ValidatingAdmissionPolicyBinding refuse-host-annotations",
		"ValidatingAdmissionPolicy refuse-leaving-classes", "ValidatingAdmissionPolicyBinding refuse-leaving-classes",
		"ValidatingAdmissionPolicy refuse-side-doors", "ValidatingAdmissionPolicyBinding refuse-side-doors",
		"ValidatingAdmissionPolicy refuse-unlisted-images", "ValidatingAdmissionPolicyBinding refuse-unlisted-images",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("targets: -want, +got:\n%s", diff)
	}
}
