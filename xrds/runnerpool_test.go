package xrds_test

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/yaml"
)

func TestPoolsAcceptCommonFormatsOrReportTheExpectedOne(t *testing.T) {
	c := checkers(t)["RunnerPool"]
	good := pool("", `engine: {group: builders, image: node, resources: {cpu: "2", memory: 4Gi}}, schedule: [{start: "0 8 * * *", durationSeconds: 60, minRunners: 1}]`)
	for _, tc := range []struct{ old, typed, want string }{
		{"0 8 * * *", "@daily", ""},
		{"0 8 * * *", "08:00", "such as '0 8 * * 1-5'"},
		{"git.example.com", "Git.Example.com.:443/forgejo/", ""},
		{"git.example.com", "[2001:db8::1]:3000", ""},
		{"https://", "", "such as https://git.example.com"},
		{"https://", "ssh://git@", "such as https://git.example.com"},
		{"example.com", "example.com/api/v1/", "without /api/v1"},
		{"organization: acme", "organization: Acme Inc", "as it appears in its URL"},
		{"organization: acme", "repository: acme/web.git", "without .git"},
		{"organization: acme", `repository: "https://git.example.com/acme/web"`, "as owner/name"},
		{"scope:", `caBundle: "-----BEGIN", scope:`, ""},
		{"scope:", `caBundle: "LS0tLS1C\nRUdJTg==\n", scope:`, ""},
		{"forgejo-pat", "ci/forgejo-pat", "only the Secret's name"},
		{"node", `"docker://node:22"`, "without docker://"},
		{`"2"`, `"0.5"`, ""},
		{`"2"`, `"1e999999999"`, "such as 2 or 500m"},
		{"4Gi", "512m", "in Mi or Gi"},
		{"4Gi", `"4"`, "in Mi or Gi"},
		{"forgejo:", "gitea:", ""},
		{"forgejo:", "assignment: Targeted, gitea:", "Gitea cannot assign a specific job to a runner"},
		{"forgejo:", "fairness: Owner, gitea:", "Gitea cannot assign a specific job to a runner"},
		{"forgejo:", `gitea: {url: "https://a", scope: {user: {}}, tokenSecretRef: {name: a}}, forgejo:`, "exactly one of forgejo and gitea"},
		{"engine:", "images: [{label: other, image: node}], engine:", "must also be listed in spec.labels"},
		{"engine:", "images: [{label: docker, image: node}], engine:", "images need a docker daemon"},
		{"engine:", podKind + ", engine:", "exactly one of pod, vm and engine"},
	} {
		claim := map[string]any{}
		if err := yaml.Unmarshal([]byte("spec: "+strings.Replace(good, tc.old, tc.typed, 1)), &claim); err != nil {
			t.Fatal(err)
		}
		err := c.check(claim, nil)
		if (err == nil) != (tc.want == "") || err != nil && !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: have %v, want %q", tc.typed, err, tc.want)
		}
	}
}
