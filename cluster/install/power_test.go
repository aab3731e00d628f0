package install

import (
	"slices"
	"strings"
	"testing"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/test/harness/rbacaudit"
)

// testPower queries the API server for each user's permissions. The allowed and the denied actions are written as "verb resource[.group]
// namespace/name", with "-" for no namespace and "*" for any name.
func (c *cluster) testPower(t *testing.T) {
	cases := map[string]struct {
		reason   string
		as       user
		may, not []string
	}{
		"owner": {
			reason: "Owners write claims and their Secrets in tenant-acme, and look at what runs.",
			as:     owner,
			may: []string{
				"create environments.steading.dev tenant-acme/*", "delete contexts.steading.dev tenant-acme/edge", "patch runnerpools.steading.dev tenant-acme/linux",
				"create secrets tenant-acme/*", "list configmaps tenant-acme/*", "list events tenant-acme/*", "get configmaps steading-system/steading-about",
				"list pods acme-dev/*", "get pods/log acme-dev/x", "create pods/exec acme-dev/x", "get pods/exec acme-dev/x", "create pods/portforward acme-dev/x",
				"get secrets acme-dev/steading-generated-secrets", "list deployments.apps acme-dev/*", "create pods/attach acme-dev/x", "get pods/attach acme-dev/x",
				"create secretstores.external-secrets.io tenant-acme/*", "delete secretstores.external-secrets.io tenant-acme/vault",
			},
			not: []string{
				"create secretstores.external-secrets.io acme-dev/*", "get secretstores.external-secrets.io tenant-victim/vault", "create clustersecretstores.external-secrets.io -/*",
				"create externalsecrets.external-secrets.io tenant-acme/*",
				"create environments.steading.dev steading-system/*", "create environments.steading.dev foreign/*", "update environments.steading.dev/status tenant-acme/dev",
				"create tenants.steading.dev steading-system/*", "patch tenants.steading.dev steading-system/acme", "get xenvironments.steading.dev -/dev-x",
				"get boundaries.runtime.steading.dev steading-system/acme-dev", "get clusterproviderconfigs.runtime.steading.dev -/default",
				"get secrets acme-dev/steading-pull", "list secrets steading-system/*", "create deployments.apps acme-dev/*", "delete pods acme-dev/x",
				"create pods tenant-acme/*", "create rolebindings.rbac.authorization.k8s.io tenant-acme/*", "update resourcequotas tenant-acme/steading-quota",
				"create serviceaccounts/token acme-dev/steading-deployer", "patch namespaces -/tenant-acme", "list namespaces -/*", "impersonate users -/admin",
			},
		},
		"operator": {
			reason: "Operators write Steading's own kinds, and credentials and settings in steading-system. The cluster is its administrators'.",
			as:     pureOperator,
			may: []string{
				"create tenants.steading.dev steading-system/*", "delete tenants.steading.dev steading-system/acme", "patch environments.steading.dev tenant-acme/dev", "list runnerpools.steading.dev -/*",
				"update clusterproviderconfigs.runtime.steading.dev -/default", "create clusterproviderconfigs.forgejo.steading.dev -/*", "delete runnerinstances.forgejo.steading.dev steading-system/x",
				"patch xenvironments.steading.dev -/dev-x", "patch boundaries.runtime.steading.dev steading-system/acme-dev", "delete usageevents.runtime.steading.dev steading-system/x",
				"create secrets steading-system/*", "list secrets steading-system/*", "patch configmaps steading-system/steading-reserved-names", "list namespaces -/*", "list events tenant-acme/*",
				"list pods acme-dev/*", "watch resourcequotas acme-dev/*",
			},
			not: []string{
				"create namespaces -/*", "patch namespaces -/acme-ci", "delete namespaces -/tenant-acme", "create rolebindings.rbac.authorization.k8s.io acme-ci/*", "create clusterrolebindings.rbac.authorization.k8s.io -/*",
				"get secrets tenant-acme/x", "get secrets acme-dev/x", "list secrets crossplane-system/*", "list secrets steading-edge/*", "create serviceaccounts/token steading-system/provider-runtime",
				"create pods steading-system/*", "create pods/exec acme-dev/x", "get pods/log acme-ci/x", "delete validatingadmissionpolicybindings.admissionregistration.k8s.io -/refuse-foreign-hosts.steading.dev",
				"patch deploymentruntimeconfigs.pkg.crossplane.io -/provider-runtime", "impersonate groups -/acme-admins", "impersonate users -/admin",
			},
		},
		"deployer": {
			reason: "A chart makes what it needs in its environment's namespace, and nothing anywhere else.",
			as:     deployer,
			may: []string{
				"create deployments.apps acme-dev/*", "patch statefulsets.apps acme-dev/x", "create jobs.batch acme-dev/*", "create secrets acme-dev/*", "create ingresses.networking.k8s.io acme-dev/*",
				"create persistentvolumeclaims acme-dev/*", "create roles.rbac.authorization.k8s.io acme-dev/*", "list pods acme-dev/*", "watch replicasets.apps acme-dev/*",
			},
			not: []string{
				"create deployments.apps acme-night/*", "create deployments.apps tenant-acme/*", "get secrets tenant-acme/x", "get secrets kube-system/x", "list secrets -/*",
				"create daemonsets.apps acme-dev/*", "create pods acme-dev/*", "update resourcequotas acme-dev/steading-quota", "update limitranges acme-dev/steading-limits",
				"create serviceaccounts/token acme-dev/x", "escalate roles.rbac.authorization.k8s.io acme-dev/*", "bind clusterroles.rbac.authorization.k8s.io -/admin",
				"create clusterroles.rbac.authorization.k8s.io -/*", "get namespaces -/acme-dev", "create environments.steading.dev acme-dev/*",
				"create customresourcedefinitions.apiextensions.k8s.io -/*", "impersonate serviceaccounts acme-dev/x",
			},
		},
		"provider": {
			reason: "It keeps its own kinds and makes namespaces and what holds them in.",
			as:     provider,
			may: []string{
				"update boundaries.runtime.steading.dev steading-system/x", "update boundaries.runtime.steading.dev/status steading-system/x", "create ledgers.runtime.steading.dev steading-system/*",
				"delete boundaries.runtime.steading.dev steading-system/x", "delete finalexports.backup.steading.dev steading-system/x",
				"create usageevents.runtime.steading.dev steading-system/*", "update environments.steading.dev/status tenant-acme/dev", "delete environments.steading.dev tenant-acme/dev",
				"create namespaces -/*", "delete namespaces -/acme-dev", "patch networkpolicies.networking.k8s.io acme-dev/x", "create events tenant-acme/*", "patch events tenant-acme/x",
				"get secrets steading-system/x", "get secrets acme-dev/steading-pull", "create secrets acme-dev/steading-pull", "create serviceaccounts/token acme-dev/steading-deployer",
				"create dnsendpoints.externaldns.k8s.io steading-edge/*", "update certificates.cert-manager.io steading-edge/x", "list challenges.acme.cert-manager.io steading-edge/*",
				"delete secrets steading-edge/x", "create edgeremainders.runtime.steading.dev steading-system/*", "watch ingresses.networking.k8s.io -/*",
				"get customresourcedefinitions.apiextensions.k8s.io -/homes.runtime.steading.dev", "watch pods -/*", "watch replicasets.apps -/*", "list configmaps -/*", "list services acme-dev/*", "list cronjobs.batch acme-dev/*",
				"update boundaries.runtime.steading.dev/finalizers steading-system/x", "update clusters.runtime.steading.dev/finalizers steading-system/x",
				"update edges.runtime.steading.dev/finalizers steading-system/x", "update homes.runtime.steading.dev/finalizers steading-system/x",
				"update placements.runtime.steading.dev/finalizers steading-system/x", "update releases.runtime.steading.dev/finalizers steading-system/x",
				"bind clusterroles.rbac.authorization.k8s.io -/steading:environment-deployer", "update leases.coordination.k8s.io steading-system/provider-runtime",
				"updatepsa projects.management.cattle.io -/*", "bind clusterroles.rbac.authorization.k8s.io -/system:openshift:scc:nonroot-v2",
				"bind clusterroles.rbac.authorization.k8s.io -/system:openshift:scc:steading-environment",
			},
			not: []string{
				"create boundaries.runtime.steading.dev steading-system/*", "delete placements.runtime.steading.dev steading-system/x", "update boundaries.runtime.steading.dev acme-dev/x",
				"update usageevents.runtime.steading.dev steading-system/x", "delete usagedays.runtime.steading.dev steading-system/x",
				"create environments.steading.dev tenant-acme/*", "update environments.steading.dev tenant-acme/dev", "delete tenants.steading.dev steading-system/acme",
				"get xenvironments.steading.dev -/dev-x", "list secrets -/*", "list secrets steading-system/*", "watch secrets -/*", "get secrets acme-dev/x", "get secrets kube-system/x",
				"create dnsendpoints.externaldns.k8s.io acme-dev/*", "create certificates.cert-manager.io acme-dev/*", "create secrets steading-edge/*", "update secrets steading-edge/x",
				"create ingresses.networking.k8s.io acme-dev/*", "update customresourcedefinitions.apiextensions.k8s.io -/homes.runtime.steading.dev", "get customresourcedefinitions.apiextensions.k8s.io -/xtenants.steading.dev", "update challenges.acme.cert-manager.io steading-edge/x",
				"create secrets acme-dev/*", "update secrets acme-dev/x", "create serviceaccounts/token acme-dev/default", "create serviceaccounts/token kube-system/default",
				"create pods acme-dev/*", "get pods/log acme-dev/x", "create pods/exec acme-dev/x", "create deployments.apps acme-dev/*", "create roles.rbac.authorization.k8s.io acme-dev/*",
				"create clusterroles.rbac.authorization.k8s.io -/*", "create clusterrolebindings.rbac.authorization.k8s.io -/*",
				"bind clusterroles.rbac.authorization.k8s.io -/cluster-admin", "bind clusterroles.rbac.authorization.k8s.io -/admin", "escalate roles.rbac.authorization.k8s.io acme-dev/*",
				"get configmaps steading-system/x", "update leases.coordination.k8s.io kube-system/x", "impersonate users -/admin", "get nodes -/*",
				"update runners.forgejo.steading.dev steading-system/x", "create runnerinstances.forgejo.steading.dev steading-system/*",
			},
		},
		"provider of runners": {
			reason: "It keeps pools and runners, and acts where an operator let it.",
			as:     forgejo,
			may: []string{
				"update runners.forgejo.steading.dev/status steading-system/acme-linux", "patch runners.forgejo.steading.dev steading-system/acme-linux",
				"create runnerinstances.forgejo.steading.dev steading-system/*", "delete runnerinstances.forgejo.steading.dev steading-system/x", "update runnerinstances.forgejo.steading.dev/status steading-system/x",
				"update runnerinstances.forgejo.steading.dev/finalizers steading-system/x", "update runners.forgejo.steading.dev/finalizers steading-system/x",
				"watch runnerpools.steading.dev tenant-acme/*", "update runnerpools.steading.dev/status tenant-acme/linux", "create events tenant-acme/*", "patch events tenant-acme/x", "get namespaces -/acme-ci", "watch pods -/*",
				"create jobs.batch acme-ci/*", "patch jobs.batch acme-ci/x", "create virtualmachines.kubevirt.io acme-ci/*", "create secrets acme-ci/*", "delete secrets acme-ci/x", "patch resourcequotas acme-ci/steading-runners",
				"create networkpolicies.networking.k8s.io acme-ci/*", "get virtualmachineinstances.kubevirt.io acme-ci/x",
				"bind clusterroles.rbac.authorization.k8s.io -/steading:runner-spawner", "bind clusterroles.rbac.authorization.k8s.io -/steading:runner-token-reader", "update leases.coordination.k8s.io steading-system/provider-forgejo",
				"get customresourcedefinitions.apiextensions.k8s.io -/runners.forgejo.steading.dev",
				"update providerconfigs.forgejo.steading.dev steading-system/x", "update providerconfigs.forgejo.steading.dev/status steading-system/x",
				"delete providerconfigusages.forgejo.steading.dev steading-system/x", "update providerconfigusages.forgejo.steading.dev steading-system/x",
			},
			not: []string{
				"create runners.forgejo.steading.dev steading-system/*", "delete runners.forgejo.steading.dev steading-system/acme-linux", "create runnerinstances.forgejo.steading.dev acme-ci/*",
				"update runnerpools.steading.dev tenant-acme/linux", "delete runnerpools.steading.dev tenant-acme/linux", "list environments.steading.dev tenant-acme/*", "get xrunnerpools.steading.dev -/linux-x",
				"get secrets tenant-acme/forgejo-pat", "list secrets -/*", "get secrets steading-system/x", "get secrets foreign/x", "update secrets acme-ci/x", "create secrets foreign/*",
				"create jobs.batch foreign/*", "delete jobs.batch foreign/x", "create pods acme-ci/*", "delete pods acme-ci/x", "create pods/exec acme-ci/x", "get pods/log acme-ci/x", "create serviceaccounts/token acme-ci/steading-runner",
				"create virtualmachineinstances.kubevirt.io acme-ci/*", "create roles.rbac.authorization.k8s.io acme-ci/*", "create clusterrolebindings.rbac.authorization.k8s.io -/*",
				"bind clusterroles.rbac.authorization.k8s.io -/admin", "bind clusterroles.rbac.authorization.k8s.io -/steading:environment-deployer", "create namespaces -/*", "patch namespaces -/acme-ci", "delete namespaces -/acme-ci",
				"update homes.runtime.steading.dev steading-system/x", "list ledgers.runtime.steading.dev steading-system/*", "update leases.coordination.k8s.io kube-system/x", "impersonate users -/admin", "get nodes -/*",
			},
		},
		"provider of backups": {
			reason: "It writes tasks and their orders, and has no way into an environment.",
			as:     account("steading-system", "provider-backup"),
			may: []string{
				"create tasks.runtime.steading.dev steading-system/*", "create secrets steading-system/*", "create tenantexports.backup.steading.dev tenant-acme/*",
			},
			not: []string{
				"get secrets acme-dev/x", "get secrets tenant-acme/x", "create pods acme-dev/*", "update secrets steading-system/x",
				"create tenantrestores.backup.steading.dev tenant-acme/*", "update releases.runtime.steading.dev steading-system/x",
			},
		},
		"provider of engines": {
			reason: "It keeps the status of what operators write, and reads the nodes' credentials.",
			as:     account("steading-system", "provider-engine"),
			may: []string{
				"update workloads.engine.steading.dev/finalizers steading-system/x", "update enginenodes.engine.steading.dev/finalizers steading-system/x",
				"update enginegroups.engine.steading.dev/finalizers steading-system/x", "update executions.engine.steading.dev/finalizers steading-system/x",
				"update imagebuilds.engine.steading.dev/finalizers steading-system/x", "update rawoperations.engine.steading.dev/finalizers steading-system/x",
				"delete secrets steading-system/x",
				"delete providerconfigusages.engine.steading.dev steading-system/x", "patch events steading-system/x", "get secrets steading-system/x",
			},
			not: []string{
				"create workloads.engine.steading.dev steading-system/*", "delete enginenodes.engine.steading.dev steading-system/x",
				"get secrets tenant-acme/x", "update secrets tenant-acme/x", "update environments.steading.dev tenant-acme/x",
			},
		},
		"function": {
			reason: "Functions are asked and ask nobody.",
			as:     function,
			not: []string{
				"get configmaps steading-system/x", "get secrets steading-system/x", "list environments.steading.dev tenant-acme/*", "get boundaries.runtime.steading.dev steading-system/x",
				"list pods acme-dev/*", "create events steading-system/*",
			},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			for _, q := range tc.may {
				if !c.allowed(t, tc.as, q) {
					t.Errorf("%s\n%s may %s: got no, want yes", tc.reason, tc.as.name, q)
				}
			}
			for _, q := range tc.not {
				if c.allowed(t, tc.as, q) {
					t.Errorf("%s\n%s may %s: got yes, want no", tc.reason, tc.as.name, q)
				}
			}
		})
	}
}

func (c *cluster) allowed(t *testing.T, u user, question string) bool {
	t.Helper()
	words := strings.Fields(question)
	what, subresource, _ := strings.Cut(words[1], "/")
	resource, group, _ := strings.Cut(what, ".")
	namespace, name, _ := strings.Cut(words[2], "/")
	r := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User: u.name, Groups: append([]string{"system:authenticated"}, u.groups...),
		ResourceAttributes: &authorizationv1.ResourceAttributes{
			Verb: words[0], Group: group, Resource: resource, Subresource: subresource,
			Namespace: strings.TrimPrefix(namespace, "-"), Name: strings.TrimPrefix(name, "*"),
		},
	}}
	if err := c.plane.Client().Create(t.Context(), r); err != nil {
		t.Fatal(err)
	}
	return r.Status.Allowed
}

// testGrants tests attempts to grant permissions.
func (c *cluster) testGrants(t *testing.T) {
	role := func(name, namespace, rule string) string {
		return "apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: " + name + ", namespace: " + namespace + "}\nrules: [" + rule + "]"
	}
	mine := func(kind, name string) string {
		return "apiVersion: rbac.authorization.k8s.io/v1\nkind: RoleBinding\nmetadata: {name: mine, namespace: acme-dev}\n" +
			"roleRef: {apiGroup: rbac.authorization.k8s.io, kind: " + kind + ", name: '" + name + "'}\nsubjects: [{kind: ServiceAccount, namespace: acme-dev, name: acme-devops}]"
	}
	cases := map[string]struct {
		attempt
		refused bool
	}{
		"a chart lets its account read secrets": {attempt: attempt{reason: "They are the environment's own.", as: deployer,
			do: create(role("mine", "acme-dev", "{apiGroups: [''], resources: [secrets], verbs: [get]}"))}},
		"a chart gives the owners' power": {attempt: attempt{reason: "The runtime may what its owners may.", as: deployer, do: create(mine("ClusterRole", "steading:environment-owner"))}},
		"a chart gives power over nodes": {refused: true, attempt: attempt{reason: "It has none.", as: deployer,
			do: create(role("mine", "acme-dev", "{apiGroups: [''], resources: [nodes], verbs: [get]}"))}},
		"a chart gives everything":       {refused: true, attempt: attempt{reason: "It has less.", as: deployer, do: create(mine("ClusterRole", "cluster-admin"))}},
		"a chart gives the admin's role": {refused: true, attempt: attempt{reason: "It has less.", as: deployer, do: create(mine("ClusterRole", "admin"))}},
		"the provider gives everything":  {refused: true, attempt: attempt{reason: "It may bind three roles.", as: provider, do: apply(binding("acme-dev", "cluster-admin"))}},
		"the provider makes a role that reads secrets": {refused: true, attempt: attempt{reason: "It makes no roles in namespaces.", as: provider,
			do: apply(role("steading-x", "acme-dev", "{apiGroups: [''], resources: [secrets], verbs: [get]}"))}},
		"the provider makes a secret of another name": {refused: true, attempt: attempt{reason: "Its right to create goes by name.", as: provider,
			do: apply(secret("another", "acme-dev", "Opaque"))}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			err := tc.do(t.Context(), c.as(t, tc.as))
			switch {
			case !tc.refused && err != nil:
				t.Errorf("%s\n%s: got refused: %v", tc.reason, tc.as.name, err)
			case tc.refused && (!kerrors.IsForbidden(err) || strings.Contains(err.Error(), "ValidatingAdmissionPolicy")):
				t.Errorf("%s\n%s: got %v, want refused by RBAC", tc.reason, tc.as.name, err)
			}
		})
	}
}

// testChartsHandOn checks that a chart can grant its own ServiceAccounts any permission that the deployer has, and no other. Permissions
// that the deployer does not use itself exist for the workloads that charts install, such as a database operator.
func (c *cluster) testChartsHandOn(t *testing.T) {
	chart := c.as(t, deployer)
	handOn := func(r rbacaudit.Row, verbs ...string) error {
		rule := rbacv1.PolicyRule{APIGroups: []string{r.Group}, Resources: []string{r.Resource}, Verbs: verbs}
		return chart.Create(t.Context(), &rbacv1.Role{ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: "mine"}, Rules: []rbacv1.PolicyRule{rule}})
	}
	rows := slices.DeleteFunc(rbacaudit.ReadTable(t, "../../test/scenarios/security/testdata/power.yaml"), func(r rbacaudit.Row) bool { return r.Account != names.Deployer })
	if len(rows) == 0 {
		t.Error("the table says nothing of the deployer")
	}
	for _, r := range rows {
		if err := handOn(r, r.All()...); err != nil {
			t.Errorf("%s/%s cannot be handed on: %v", r.Group, r.Resource, err)
		}
		for _, v := range []string{"impersonate", "escalate", "bind"} {
			if err := handOn(r, v); !kerrors.IsForbidden(err) || !strings.Contains(err.Error(), "not currently held") {
				t.Errorf("%s %s/%s: got %v, want refused by RBAC", v, r.Group, r.Resource, err)
			}
		}
	}
}
