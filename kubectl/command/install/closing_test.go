package install

import (
	"testing"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/command/install/helm"
)

func TestAnUpgradeListsTheURLsThatItCloses(t *testing.T) {
	const listed = "https://web.example.com of blog will require sign-in"
	at := installed(t).with(answers{
		"/apis/steading.dev/v1alpha1/environments": "items: [{metadata: {namespace: tenant-acme, name: blog}, " +
			"status: {addresses: [{name: web, url: 'https://web.example.com', access: Public}]}}]",
	})
	at.want(t, "install --version v0.11.0 --dry-run", listed, "kubectl patch tenant acme -n steading-system")
	at.want(t, "install --version v0.10.0 --dry-run", "!"+listed)
}

func TestTheSmokeTestRequestsAPublicURLWhereSignInDoesNotWork(t *testing.T) {
	s := &runtimeSettings{}
	s.PlatformCluster.Exposure = &runtimev1.Exposure{Zone: "example.com"}
	e := smokeTest{plan: &plan{releases: []helm.Release{{}}}}.environment(s)
	if e.Spec.Expose.Access != steading.AccessPublic {
		t.Errorf("got %+v", e.Spec.Expose)
	}
}
