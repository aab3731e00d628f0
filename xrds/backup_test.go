package xrds_test

import (
	"testing"

	"sigs.k8s.io/yaml"
)

func TestBackupFieldsAcceptOnlyTheirOwnValues(t *testing.T) {
	const from, waiting = "spec: {type: runtime, from: {}}", "spec: {type: runtime}, status: {conditions: [{type: Admitted, reason: "
	all := checkers(t)
	claim := func(fields string) (object map[string]any) {
		if fields != "" {
			if err := yaml.Unmarshal([]byte("{metadata: {name: a}, "+fields+"}"), &object); err != nil {
				t.Fatal(err)
			}
		}
		return object
	}
	for _, tc := range []struct {
		kind, claim, before string
		valid               bool
	}{
		{"Tenant", "spec: {backup: {schedule: none, keepDeleted: none, keepObsolete: forever}}", "", true},
		{"Tenant", "spec: {backup: {keepDeleted: 7d, keepObsolete: 12h}}", "", true},
		{"Tenant", "spec: {backup: {keepDeleted: forever}}", "", false},
		{"Tenant", "spec: {backup: {keepObsolete: none}}", "", false},
		{"Tenant", "spec: {backup: {keepDeleted: 0d}}", "", false},
		{"Environment", from, "", true},
		{"Environment", from, from, true},
		{"Environment", from, waiting + "LastBackupExists}]}", true},
		{"XEnvironment", from, waiting + "LastBackupExists}]}", true},
		{"Environment", from, waiting + "Granted}]}", false},
		{"Environment", from, "spec: {type: runtime}", false},
	} {
		if err := all[tc.kind].check(claim(tc.claim), claim(tc.before)); (err == nil) != tc.valid {
			t.Errorf("%s with %s, after %q: got the error %v, want valid: %t", tc.kind, tc.claim, tc.before, err, tc.valid)
		}
	}
}
