package access

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/oci"
	"github.com/steading-dev/steading/test/fakes/imageregistry"
)

func TestABuilderBuildsImagesOnlyForItsUser(t *testing.T) {
	registry := httptest.NewServer(http.NotFoundHandler())
	defer registry.Close()
	host := registry.Listener.Addr().String()
	scheme := runtime.NewScheme()
	if err := errors.Join(v1alpha1.AddToScheme(scheme), steading.AddToScheme(scheme)); err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		user string
		edit func(*steading.TenantSpec, *steading.EnvironmentSpec)
		want string
	}{
		"its person":     {want: names.BuilderRepository(host, "acme", "ada", "pr-1", "web")},
		"a colleague":    {user: "bob", want: "builds only for ada"},
		"no more member": {edit: func(s *steading.TenantSpec, _ *steading.EnvironmentSpec) { s.Members = nil }, want: "not a member"},
		"builds are off": {edit: func(s *steading.TenantSpec, _ *steading.EnvironmentSpec) { s.Builds = nil }, want: "may not build"},
		"no builder":     {edit: func(_ *steading.TenantSpec, e *steading.EnvironmentSpec) { e.Builder = nil }, want: "is not a builder"},
		"a missing login": {edit: func(s *steading.TenantSpec, _ *steading.EnvironmentSpec) {
			s.Builds.PushSecretRef = &steading.LocalSecretReference{Name: "gone"}
		}, want: "pushSecretRef"},
	} {
		home := &v1alpha1.Home{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: names.Home("acme")}}
		home.Spec.ForProvider.Settings = steading.TenantSpec{
			Members: []steading.Subject{{Kind: "User", Name: "ada"}, {Kind: "User", Name: "bob"}}, Registry: &steading.Registry{Prefix: host}, Builds: &steading.Builds{},
		}
		claim := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "any"}}
		claim.Spec = steading.EnvironmentSpec{Builder: &steading.Builder{Scope: "pr-1"}, People: steading.People{Person: "ada"}}
		if tc.edit != nil {
			tc.edit(&home.Spec.ForProvider.Settings, &claim.Spec)
		}
		config := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
		config.Spec.InsecureRegistries = []string{host}
		c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(home, claim, config).Build()
		image, err := (&reconciler{client: c, uncached: c}).image(t.Context(), &v1alpha1.AccessRequest{ObjectMeta: claim.ObjectMeta, Spec: v1alpha1.AccessRequestSpec{
			Environment: claim.Name, Image: &v1alpha1.ImageRequest{Name: "web", Tag: "1"}, Requester: &steading.Requester{User: cmp.Or(tc.user, "ada")},
		}})
		if err == nil && *image != (v1alpha1.BuiltImage{Repository: tc.want}) || err != nil && !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: got %+v and %v, want %q", name, image, err, tc.want)
		}
	}
}

func TestABuilderDoesNotPushToAPublicRepository(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := errors.Join(v1alpha1.AddToScheme(scheme), steading.AddToScheme(scheme), corev1.AddToScheme(scheme)); err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		anonymous       int
		marked, refused bool
	}{
		"private": {anonymous: http.StatusUnauthorized},
		"public":  {anonymous: http.StatusOK, refused: true},
		"marked":  {anonymous: http.StatusOK, marked: true},
	} {
		host := imageregistry.Start(t, tc.anonymous)
		home := &v1alpha1.Home{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: names.Home("acme")}}
		home.Spec.ForProvider.Settings = steading.TenantSpec{
			Registry: &steading.Registry{Prefix: host, Public: tc.marked}, Builds: &steading.Builds{PushSecretRef: &steading.LocalSecretReference{Name: "push"}},
		}
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "push"}, Data: map[string][]byte{
			corev1.DockerConfigJsonKey: fmt.Appendf(nil, `{"auths": {%q: {"username": "builds", "password": %q}}}`, host, imageregistry.Password),
		}}
		claim := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "any"}, Spec: steading.EnvironmentSpec{Builder: &steading.Builder{}}}
		config := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
		config.Spec.InsecureRegistries = []string{host}
		c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(home, secret, claim, config).Build()
		for _, digest := range []string{"", "sha256:" + strings.Repeat("1", 64)} { // A push that is allowed fails later, because there is no pod.
			_, err := (&reconciler{client: c, uncached: c}).image(t.Context(), &v1alpha1.AccessRequest{ObjectMeta: claim.ObjectMeta, Spec: v1alpha1.AccessRequestSpec{
				Environment: claim.Name, Image: &v1alpha1.ImageRequest{Name: "web", Tag: "1", Digest: digest},
			}})
			if strings.Contains(fmt.Sprint(err), "spec.registry.public") != tc.refused || digest == "" && !tc.refused && err != nil {
				t.Errorf("%s, with the digest %q: got %v", name, digest, err)
			}
		}
	}
}

func TestALookupFindsARebuildInARegistryWithImmutableTags(t *testing.T) {
	first, rebuilt := "sha256:"+strings.Repeat("1", 64), "sha256:"+strings.Repeat("2", 64)
	registry := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Docker-Content-Digest", map[string]string{"abc": first, "abc-rebuild-7": rebuilt}[path.Base(r.URL.Path)])
		_, _ = fmt.Fprint(w, `{"tags": ["abc", "abc-rebuild-7"]}`)
	}))
	defer registry.Close()
	host := registry.Listener.Addr().String()
	if _, got := tagsOf(t.Context(), oci.Client{Insecure: []string{host}}, host+"/web").Lookup("abc"); got != rebuilt {
		t.Errorf("got %q, want %s", got, rebuilt)
	}
}

func TestAPullSecretThatCanPushCausesAWarning(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := errors.Join(v1alpha1.AddToScheme(scheme), steading.AddToScheme(scheme), corev1.AddToScheme(scheme)); err != nil {
		t.Fatal(err)
	}
	in := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: name}
	}
	secret := func(name, password string) *corev1.Secret {
		const config = `{"auths": {"r.test": {"username": %q, "password": %q}, "base.test": {"username": "both", "password": "the same"}}}`
		return &corev1.Secret{ObjectMeta: in(name), Data: map[string][]byte{corev1.DockerConfigJsonKey: fmt.Appendf(nil, config, name, password)}}
	}
	home := &v1alpha1.Home{ObjectMeta: in(names.Home("acme"))}
	home.Spec.ForProvider.Claim = v1alpha1.ClaimReference{Namespace: names.SystemNamespace, Name: "acme"}
	home.Spec.ForProvider.Settings = steading.TenantSpec{
		Registry: &steading.Registry{Prefix: "r.test/acme", PullSecretRef: &steading.LocalSecretReference{Name: "pull"}},
		Builds:   &steading.Builds{PushSecretRef: &steading.LocalSecretReference{Name: "push"}},
	}
	config := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
	for password, want := range map[string]int{"read": 0, "write": 1} {
		c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(config, &steading.Tenant{ObjectMeta: in("acme")}, secret("pull", password), secret("push", "write")).Build()
		events := record.NewFakeRecorder(2)
		registry, err := (&reconciler{client: c, uncached: c, claims: framework.NewClaimReporter(c, c, events)}).registry(t.Context(), home)
		if err != nil || len(registry.Credentials) == 0 || len(events.Events) != want {
			t.Errorf("with the password %q for pulls: got %d events and %v, want %d events and a client that pushes", password, len(events.Events), err, want)
		}
	}
}
