package release

import (
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestLargeNumbersKeepTheClaimsExactDigits(t *testing.T) {
	scheme := runtime.NewScheme()
	scheme.AddKnownTypes(steading.GroupVersion, &steading.Environment{})
	// The values are compared as bytes, because the digest depends on them. An empty want means that the Release waits.
	for name, tc := range map[string]struct {
		release, claim, want string
		state                steading.EnvironmentState
	}{
		"NotRounded":   {release: `{"b": 10000000, "a": 1e30}`, claim: `{}`, want: `{"b": 10000000, "a": 1e30}`},
		"NothingLost":  {release: `{"a": 9007199254740992}`, claim: `{"a":9007199254740992}`, want: `{"a": 9007199254740992}`},
		"Nested":       {release: `{"a":[{"b":-9007199254740992}]}`, claim: `{"a":[{"b":-9007199254740993}]}`, want: `{"a":[{"b":-9007199254740993}]}`},
		"Largest":      {release: `{"a":9223372036854776000}`, claim: `{"a":9223372036854775807}`, want: `{"a":9223372036854775807}`},
		"NothingElse":  {release: `{"a":9007199254740992,"cpu":1}`, claim: `{"a":9007199254740993,"cpu":64}`, want: `{"a":9007199254740993,"cpu":1}`},
		"OtherNumber":  {release: `{"a":9007199254740992}`, claim: `{"a":9107199254740993}`},
		"OtherShape":   {release: `{"a":[9007199254740992]}`, claim: `{"a":{}}`},
		"OnlyPlanning": {release: `{"a":9007199254740992}`, claim: `{"a":9007199254740993}`, state: steading.StatePlanned},
	} {
		t.Run(name, func(t *testing.T) {
			claims := fake.NewClientBuilder().WithScheme(scheme).WithObjects(&steading.Environment{
				ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "dev"},
				Spec:       steading.EnvironmentSpec{State: tc.state, Components: []steading.Component{{Name: "db", Values: &apiextensionsv1.JSON{Raw: []byte(tc.claim)}}}},
			}).Build()
			p, err := restoreLargeIntegers(t.Context(), claims, v1alpha1.ReleaseParameters{
				Claim:     v1alpha1.ClaimReference{Namespace: "tenant-acme", Name: "dev"},
				Component: &v1alpha1.ReleaseComponent{Name: "db"}, Values: &apiextensionsv1.JSON{Raw: []byte(tc.release)},
			})
			if (err != nil) != (tc.want == "") || err == nil && string(p.Values.Raw) != tc.want {
				t.Errorf("have %s, %v; want %q", p.Values.Raw, err, tc.want)
			}
		})
	}
}
