package rollout

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestWithRemedy(t *testing.T) {
	const refused = `pods "db-0" is forbidden: exceeded quota: `
	cases := map[string]struct {
		reason  string
		message string
		want    string
	}{
		"Size": {
			reason:  "What is used and what is asked for have to fit together.",
			message: refused + "steading-quota, requested: limits.cpu=9, used: limits.cpu=4100m, limited: limits.cpu=12",
			want:    ": raise spec.size.cpu to at least 13100m, or run fewer workloads in the namespace",
		},
		"Sizes": {
			reason:  "All that there is too little of is named at once.",
			message: refused + "steading-quota, requested: limits.cpu=9,limits.memory=6Gi, used: limits.cpu=4,limits.memory=16Gi, limited: limits.cpu=12,limits.memory=20Gi",
			want:    ": raise spec.size.cpu to at least 13 and spec.size.memory to at least 22Gi, or run fewer workloads in the namespace",
		},
		"Volume": {
			reason:  "Helm says the same of a volume, with what it wanted before it.",
			message: `cannot deploy: persistentvolumeclaims "db" is forbidden: exceeded quota: steading-quota, requested: requests.storage=50Gi, used: requests.storage=2Gi, limited: requests.storage=40Gi`,
			want:    ": raise spec.size.storage to at least 52Gi, or run fewer workloads in the namespace",
		},
		"Pods": {
			reason:  "How many pods may run follows from the CPU.",
			message: refused + "steading-quota, requested: pods=1, used: pods=80, limited: pods=80",
			want:    ": raise spec.size.cpu to at least 8100m, or run fewer workloads in the namespace",
		},
		"PodsAndSize": {
			reason:  "What follows from the CPU twice is named once, with what does for both.",
			message: refused + "steading-quota, requested: limits.cpu=9,pods=1, used: limits.cpu=4,pods=80, limited: limits.cpu=8,pods=80",
			want:    ": raise spec.size.cpu to at least 13, or run fewer workloads in the namespace",
		},
		"Withheld": {
			reason:  "An amount that is secret is not told by a sum.",
			message: refused + "steading-quota, requested: requests.storage=(withheld), used: requests.storage=2Gi, limited: requests.storage=40Gi",
			want:    ": raise spec.size.storage, or run fewer workloads in the namespace",
		},
		"Priority": {
			reason:  "No size makes room for what is more important than the cluster.",
			message: refused + "steading-priority, requested: pods=1, used: pods=0, limited: pods=0",
			want:    ": set another priorityClassName, or none; this priority class is reserved for cluster-critical pods",
		},
		"NotOfTheSize": {
			reason:  "No size makes room for node ports.",
			message: `services "db" is forbidden: exceeded quota: steading-quota, requested: services.nodeports=1, used: services.nodeports=0, limited: services.nodeports=0`,
		},
		"Another": {
			reason:  "What somebody else's quota refuses is not mended by the claim.",
			message: refused + "theirs, requested: limits.cpu=9, used: limits.cpu=4, limited: limits.cpu=12",
		},
		"Other": {reason: "Nor is anything else.", message: "pods is forbidden: violates PodSecurity"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.message+tc.want, WithRemedy(tc.message)); diff != "" {
				t.Errorf("%s -want, +have:\n%s", tc.reason, diff)
			}
		})
	}
}
