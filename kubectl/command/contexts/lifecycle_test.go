package contexts

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
)

const (
	claims       = "/apis/steading.dev/v1alpha1/namespaces/tenant-acme/"
	claimPath    = claims + "contexts/lab"
	secretPath   = "/api/v1/namespaces/tenant-acme/secrets/context-lab"
	tokensPath   = "/api/v1/namespaces/kube-system/secrets/"
	accountName  = "steading-context-acme-lab"
	policyPath   = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/policy"
	gatePath     = "/api/v1/namespaces/steading-gate"
	ownGuard     = "metadata: {annotations: {contexts.steading.dev/acme-lab: user}}"
	sharedGuard  = "metadata: {annotations: {contexts.steading.dev/acme-lab: user, contexts.steading.dev/beta-lab: other}}"
	foreignToken = tokensPath + "other"
)

// registered returns a platform with the Context acme/lab, and the Context's cluster. The arguments add objects to them.
func registered(t *testing.T, onPlatform, onCluster map[string]string) (platform, cluster *store) {
	t.Helper()
	ours := map[string]string{
		claimPath: `{metadata: {namespace: tenant-acme, uid: lab}, spec: {server: "https://old.test", caBundle: $CA, credentials: {secretRef: {name: context-lab}}},
			status: {phase: Running, credential: previous, conditions: [{type: Ready, status: "True", reason: Available}]}}`,
		secretPath: "data: {token: b2xk}",
	}
	theirs := map[string]string{
		"/version": "gitVersion: v1.34.3",
		"/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/" + accountName: "subjects: [{namespace: kube-system}]",
		"/api/v1/namespaces/kube-system/serviceaccounts/" + accountName:         "{}",

		tokensPath + accountName: "metadata: {annotations: {kubernetes.io/service-account.name: " + accountName + "}}",
		foreignToken:             "metadata: {annotations: {kubernetes.io/service-account.name: other}}",
		policyPath:               ownGuard,
		gatePath:                 "metadata: {labels: {app.kubernetes.io/managed-by: steading-gate}}",
	}
	maps.Copy(ours, onPlatform)
	maps.Copy(theirs, onCluster)
	return newStore(t, ours), newStore(t, theirs)
}

func run(t *testing.T, platform *store, line string) (string, error) {
	t.Helper()
	var out strings.Builder
	cmd := Command(client.WithKubeconfig(platform.kubeconfig))
	cmd.SetArgs(strings.Fields(line))
	cmd.SetOut(&out)
	cmd.SetErr(&out)
	cmd.SilenceUsage = true
	err := cmd.ExecuteContext(t.Context())
	return out.String(), err
}

func wantPhrases(t *testing.T, out string, phrases ...string) {
	t.Helper()
	for _, phrase := range phrases {
		if !strings.Contains(out, phrase) {
			t.Errorf("want %q in:\n%s", phrase, out)
		}
	}
}

func TestThePreviousTokenIsRevokedOnlyOnceThePlatformUsesTheNewToken(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		// field is the status field in which the platform reports the new token, or "".
		field, ready, flags, prints string
		fails, revoked              bool
	}{
		"Accepted":   {field: "credential", ready: "True", prints: "previous token is revoked", revoked: true},
		"Rejected":   {field: "rejectedCredential", ready: "False", prints: "keeps the last settings that worked", fails: true},
		"NoResponse": {ready: "True", flags: "--timeout 5s", prints: "previous token stays valid", fails: true},
		"NoWait":     {ready: "True", flags: "--wait=false", prints: "previous token stays valid"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			platform, cluster := registered(t, nil, nil)
			platform.onWrite = func(at string) {
				if at != claimPath {
					return
				}
				secret := unstructured.Unstructured{Object: platform.objects[secretPath]}
				if token, _, _ := unstructured.NestedString(secret.Object, "data", "token"); token == "b2xk" {
					t.Error("the Context has the new URL while its Secret has the previous token")
				}
				status := object{"phase": "Running", "conditions": []object{{"type": "Ready", "status": tc.ready}}}
				if tc.field != "" {
					status[tc.field] = names.CredentialVersion("tenant-acme", "context-lab", secret.GetResourceVersion())
				}
				platform.objects[claimPath]["status"] = status
			}
			out, err := run(t, platform, "add acme/lab --yes --server https://new.test --from-kubeconfig "+cluster.kubeconfig+" "+tc.flags)
			wantPhrases(t, out, tc.prints, "Warning: Storage: there is no StorageClass", "Warning: Network policies", "no IngressClass")
			tokens := cluster.paths(tokensPath)
			if (err != nil) != tc.fails || slices.Contains(tokens, tokensPath+accountName) == tc.revoked || !slices.Contains(tokens, foreignToken) {
				t.Errorf("the error is %v, and the tokens are %q", err, tokens)
			}
			if len(cluster.paths(tokensPath+accountName+"-")) != 1 {
				t.Errorf("want one new token among %q", tokens)
			}
		})
	}
}

func TestRemoveRefusesWhileEnvironmentsRemain(t *testing.T) {
	platform, cluster := registered(t, map[string]string{
		claims + "environments/web":   "{metadata: {namespace: tenant-acme}, status: {context: {name: lab}}}",
		claims + "environments/other": "{metadata: {namespace: tenant-acme}, status: {context: {name: platform}}}",
	}, nil)
	before := slices.Concat(platform.paths("/"), cluster.paths("/"))
	out, err := run(t, platform, "remove acme/lab --from-kubeconfig "+cluster.kubeconfig)
	wantPhrases(t, out, `"drain": true`, "kubectl steading move acme/web --on platform")
	if diff := cmp.Diff(before, slices.Concat(platform.paths("/"), cluster.paths("/"))); err == nil || diff != "" || strings.Contains(out, "acme/other") {
		t.Errorf("the error is %v after:\n%s\nChanges: %s", err, out, diff)
	}
}

func TestRemoveLeavesOnlyWhatOthersNeed(t *testing.T) {
	const abandoned = "/api/v1/namespaces/acme-web"
	for name, tc := range map[string]struct {
		with   map[string]string
		left   []string
		prints string
	}{
		"Alone":  {prints: "Nothing of acme/lab is left"},
		"Shared": {with: map[string]string{policyPath: sharedGuard}, left: []string{gatePath, policyPath}, prints: "that these Contexts use: beta-lab"},
		"Abandoned": {
			with: map[string]string{abandoned: "metadata: {labels: {" + names.LabelTenant + ": acme, " + names.LabelEnvironment + ": web}}"},
			left: []string{abandoned, gatePath}, prints: "the namespace acme-web, with the volumes of environment web",
		},
	} {
		t.Run(name, func(t *testing.T) {
			platform, cluster := registered(t, nil, tc.with)
			out, err := run(t, platform, "remove acme/lab --from-kubeconfig "+cluster.kubeconfig)
			wantPhrases(t, out, "context.steading.dev/lab deleted", tc.prints)
			want := slices.Sorted(slices.Values(append(tc.left, foreignToken, "/version")))
			if diff := cmp.Diff(want, slices.Concat(platform.paths("/"), cluster.paths("/"))); err != nil || diff != "" {
				t.Errorf("the error is %v; -want, +left:\n%s", err, diff)
			}
		})
	}
}

func TestRemoveWithoutAKubeconfigNamesTheAccountForASecondRun(t *testing.T) {
	platform, cluster := registered(t, map[string]string{"/api/v1/namespaces/tenant-acme/events/e": "message: policies may be left"}, nil)
	out, err := run(t, platform, "remove acme/lab")
	wantPhrases(t, out, "Left on the cluster: policies may be left", accountName, "context remove acme/lab --from-kubeconfig FILE")
	if err != nil {
		t.Fatal(err)
	}
	_, err = run(t, platform, "remove acme/lab --from-kubeconfig "+cluster.kubeconfig)
	if left := cluster.paths("/api"); err != nil || !slices.Equal(left, []string{foreignToken}) {
		t.Errorf("the error is %v, and %q are left", err, left)
	}
}

func TestRemoveRefusesTheKubeconfigOfAnotherCluster(t *testing.T) {
	platform, cluster := registered(t, map[string]string{claimPath: "{metadata: {namespace: tenant-acme, uid: lab}, spec: {server: 'https://old.test'}}"}, nil)
	out, err := run(t, platform, "remove acme/lab --from-kubeconfig "+cluster.kubeconfig)
	wantPhrases(t, out, "is not the Context's cluster")
	if err == nil || len(platform.paths(claimPath)) != 1 {
		t.Errorf("the Context was deleted; the error is %v", err)
	}
}
