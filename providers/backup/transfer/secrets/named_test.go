package secrets

import (
	"slices"
	"testing"

	"sigs.k8s.io/yaml"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestABackupHasTheSecretsOfEveryContainer(t *testing.T) {
	claim := &steading.Environment{}
	err := yaml.UnmarshalStrict([]byte(`
runtime:
  image: node:22
  envFrom: [{kind: Secret, name: all}]
  env: [{name: KEY, from: {kind: Secret, name: variable, key: k}}]
  files: [{path: /etc/key, from: {kind: Secret, name: file, key: k}}]
services:
- {name: db, image: "postgres:17", envFrom: [{kind: Secret, name: all}, {kind: Secret, name: db}]}
`), &claim.Spec)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, obj := range named(claim) {
		got = append(got, obj.GetName())
	}
	slices.Sort(got)
	if want := []string{"all", "db", "file", "variable"}; !slices.Equal(got, want) {
		t.Errorf("the backup has %q, want %q", got, want)
	}
}
