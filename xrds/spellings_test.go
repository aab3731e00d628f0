package xrds_test

import (
	"strings"
	"testing"
)

func TestValidationErrorsNameTheExpectedFormat(t *testing.T) {
	cs := checkers(t)
	for _, tc := range []struct{ kind, spec, want string }{
		{"Environment", `{type: runtime, size: {cpu: 8.5, memory: 20Gi, storage: 40Gi}}`, "a fraction in quotes"},
		{"Environment", `{type: runtime, size: {cpu: "8", memory: 20 GB, storage: 40Gi}}`, "without a space or a trailing B"},
		{"Environment", `{type: runtime, size: {cpu: "8", memory: 20gi, storage: 40Gi}}`, "units are case-sensitive"},
		{"Environment", `{type: runtime, expireAt: "2027-01-31"}`, "a date with time and zone"},
		{"Environment", `{type: runtime, version: "node:22"}`, "only the image's tag"},
		{"Environment", `{type: runtime, runtime: {workingDir: ~/app}}`, "an absolute path"},
		{"Environment", `{type: runtime, runtime: {env: [{name: A=b}]}}`, "only the variable's name"},
		{"Environment", `{type: runtime, components: [{name: My_DB, chart: postgres, version: 1.2.0}]}`, "lower-case letters"},
		{"Environment", `{type: runtime, components: [{name: db, chart: "oci://example.com/postgres", version: 1.2.0}]}`, "without oci://"},
		{"Environment", `{type: runtime, components: [{name: db, chart: postgres, version: ^1.2}]}`, "not a range"},
		{"Environment", `{type: runtime, services: [{name: a, image: a, cpu: 0.5}]}`, "a fraction in quotes"},
		{"Environment", `{type: runtime, services: [{name: a, image: a, cpu: "1e9999"}]}`, "cores or millicores"},
		{"Environment", `{type: runtime, services: [{name: a, image: a, memory: 512m}]}`, "such as 512Mi"},
		{"Tenant", `{quota: {total: {cpu: 0.5, memory: 20Gi, storage: 40Gi}}}`, "a fraction in quotes"},
		{"Tenant", `{registry: {prefix: ghcr.io/acme, pullSecretRef: {name: ci/pull}}}`, "without a namespace"},
		{"Tenant", `{owners: [{kind: ServiceAccount, name: "system:serviceaccount:ci:deployer"}]}`, "{kind: ServiceAccount, name: deployer, namespace: ci}"},
		{"Tenant", `{owners: [{kind: User, name: "system:serviceaccount:ci:deployer"}]}`, "{kind: ServiceAccount, name: deployer, namespace: ci}"},
	} {
		err := cs[tc.kind].check(object(t, tc.spec), nil)
		if err == nil || !strings.Contains(err.Error(), tc.want) || strings.Contains(err.Error(), "should match") {
			t.Errorf("%s: have %v, want %q", tc.spec, err, tc.want)
		}
	}
}

func TestWholeNumbersNeedNoQuotes(t *testing.T) {
	size := map[string]any{"cpu": int64(8), "memory": int64(1 << 34), "storage": int64(1<<59 + 1)}
	services := []any{map[string]any{"name": "web", "image": "nginx", "cpu": int64(2)}}
	if err := checkers(t)["Environment"].check(map[string]any{"spec": map[string]any{"type": "runtime", "size": size, "services": services}}, nil); err != nil {
		t.Error(err)
	}
}
