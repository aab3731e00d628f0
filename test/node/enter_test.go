//go:build node

package node

import (
	"testing"

	xppkgv1 "github.com/crossplane/crossplane/apis/v2/pkg/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/package/build"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/try"
	"github.com/steading-dev/steading/test/visit"
)

// ownersGetIn also registers the platform's own cluster as a Context, since no other one runs real containers.
func ownersGetIn(t *testing.T) {
	suite.Configure(t, func(c *runtimev1.ProviderConfigSpec) {
		c.AllowedTargets = append(c.AllowedTargets, suite.Plane.Address()+"/32")
	})
	tenant := suite.NewTenant(t, "enter", steading.TenantSpec{Owners: []steading.Subject{{Kind: "User", Name: "erin"}}, PlatformCluster: steading.PlatformClusterAllowed})
	admin, named := suite.Plane.Config(), metav1.ObjectMeta{Namespace: "tenant-enter", Name: "itself"}
	suite.Create(t,
		&corev1.Secret{ObjectMeta: named, Data: map[string][]byte{corev1.TLSCertKey: admin.CertData, corev1.TLSPrivateKeyKey: admin.KeyData}},
		&steading.Context{ObjectMeta: named, Spec: steading.ContextSpec{Server: admin.Host, CABundle: suite.Plane.CA(), Credentials: harness.BySecret("itself")}})
	image := suite.PushImage(t, build.Program{Name: "guest", File: harness.Compile(t, "../engine/guest")}, "visited", "1").Tagged()
	create := func(name, on string) *steading.Environment {
		e := harness.Environment("enter", name)
		e.Spec.Version, e.Spec.Size, e.Spec.ContextRef = "", steading.MustResources("300m", "256Mi", "5Gi"), &steading.ContextReference{Name: on}
		e.Spec.Runtime = &steading.Runtime{Image: image, Ports: []steading.Port{{Name: "web", Port: 8080}}}
		suite.Create(t, e)
		return e
	}
	near, far, owner := create("near", steading.PlatformContext), create("far", "itself"), suite.PluginUser(t, "erin")

	suite.WaitFor(t, near, "ready", harness.Ready)
	t.Run("platform", visit.Visit{User: owner, Target: []string{"near"}}.Run)
	t.Run("by the agent", visit.Visit{User: owner, Target: []string{"near"}}.OpenByAgent)
	suite.PluginUser(t, "otto", "steading:operators").Want(t, "exec enter/near -- /usr/local/bin/guest echo hello", 0, "hello")
	suite.WaitFor(t, far, "ready", harness.Ready)
	if harness.Thorough { // The relayed visit below logs in as this one does.
		t.Run("context", visit.Visit{User: owner, Target: []string{"far"}}.Run)
	} else {
		owner.Want(t, "exec far -- /usr/local/bin/guest echo hello", 0, "hello")
	}

	visit.KeepsReadersOut(t, &suite, near, far)

	owner.Run(t, "logs", "far", "--relay")
	apiService := harness.Get(t, &suite, try.Object("APIService.apiregistration.k8s.io/v1 "+names.RelayAPIService(names.ClusterRelay)))
	owners, revision := apiService.GetOwnerReferences(), &xppkgv1.ProviderRevision{}
	if len(owners) != 1 || suite.Plane.Client().Get(t.Context(), client.ObjectKey{Name: owners[0].Name}, revision) != nil || revision.UID != owners[0].UID {
		t.Errorf("the APIService would outlive the package: its owners are %v", owners)
	}
	t.Run("relayed", visit.Visit{User: owner, Target: []string{"far", "--relay"}}.Run)
	visit.Visit{User: owner, Target: []string{"near"}}.Wakes(t, &suite, near)

	suite.Delete(t, tenant)
	suite.WantGone(t, tenant)
	suite.WantGone(t, apiService)
}
