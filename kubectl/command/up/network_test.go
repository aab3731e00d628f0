package up_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/steading-dev/steading/internal/allowlist"
)

func TestUpPrintsAnAllowlistThatExceedsItsFlags(t *testing.T) {
	c := newCluster(t, map[string]string{"compose.yaml": "{name: shop, services: {web: {image: '${APP_IMAGE}'}}}"})
	for _, step := range []struct{ flags, list, note string }{
		{"--allow-host a.test --egress-mode Audit", "[a.test]Audit", ""},
		{"--allow-host a.test", "[a.test]Audit", "a.test (mode Audit"},
		{"--allow-host NPM --egress-mode Enforce", "[npm a.test]Enforce", "npm, a.test (mode Enforce)"},
		{"--allow-host b.test,none --egress-mode Audit", "[b.test]Audit", ""},
		{"", "[b.test]Audit", "b.test (mode Audit"},
		{"--allow-host none", "[none]", ""},
	} {
		out := c.wantExit("up "+step.flags, 0, step.note)
		list := c.shop().Spec.Network.Egress
		if got := fmt.Sprint(allowlist.Entries(*list), list.Mode); got != step.list || step.note == "" && strings.Contains(out, "allowlist") {
			t.Errorf("%s: the list is %s, want %s:\n%s", step.flags, got, step.list, out)
		}
	}
}

func TestAnInternalServiceRunsOnlyWithoutOutboundTraffic(t *testing.T) {
	for keys, refusal := range map[string]string{"networks: [back]": "back would not be internal", "network_mode: none": "would not be cut off"} {
		const networks = "networks: {front: {}, back: {internal: true}}"
		c := newCluster(t, map[string]string{"compose.yaml": "{name: shop, services: {web: {image: x, " + keys + "}}, " + networks + "}"})
		for _, flags := range []string{"", "--isolated", "--allow-host a.test", "--allow-host none --egress-mode Audit", "--isolated --allow-host none --allow 10.0.0.0/8"} {
			c.wantExit("up --dry-run=client "+flags, 1, refusal, "--allow-host none")
		}
		c.wantExit("up --allow-host none", 0)
		if list := c.shop().Spec.Network.GetEgress(); list == nil || len(allowlist.Hosts(*list)) > 0 {
			t.Errorf("%s: the allowlist is %v", keys, list)
		}
		c.wantExit("up", 0)
		c.wantExit("up --allow-host npm", 1, refusal)

		c.write(map[string]string{"compose.yaml": "{name: shop, services: {web: {image: x, networks: [front, back]}}, " + networks + "}"})
		c.wantExit("up --allow-host npm", 0)
	}
}
