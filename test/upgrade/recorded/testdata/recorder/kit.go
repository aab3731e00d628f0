package recovery

import (
	"bytes"
	"encoding/json"
	"os"
	"strings"
	"testing"

	"filippo.io/age"
	"sigs.k8s.io/yaml"
)

const others = `
- {apiVersion: v1, kind: Secret, metadata: {name: db, namespace: tenant-acme}, data: {password: b2xk}}
- {apiVersion: runtime.steading.dev/v1alpha1, kind: Account, metadata: {name: a}, spec: {user: "login:jane", provider: {issuer: "https://id.example.com", subject: "1"}}}`

// TestRecord saves the kit of a platform that has the release's example claims, a Secret and an Account.
func TestRecord(t *testing.T) {
	out, objects, seen := os.Getenv("RECORD_DIR"), parse(others), map[string]bool{}
	for _, document := range strings.Split("\n"+string(must(os.ReadFile(out+"/claims.yaml"))), "\n---") {
		text := string(must(yaml.YAMLToJSON([]byte(document))))
		if !strings.Contains(text, `"apiVersion":"steading.dev/`) {
			continue
		}
		o := parse("[" + text + "]")[0]
		if key := o.GetKind() + "/" + o.GetNamespace() + "/" + o.GetName(); !seen[key] {
			seen[key] = true
			objects = append(objects, o)
		}
	}
	kit := must(Collect(t.Context(), cluster(string(must(json.Marshal(objects)))), AsAdministrator))
	var file bytes.Buffer
	identity := must(age.GenerateX25519Identity())
	must(0, kit.Write(&file, []string{identity.Recipient().String()}))
	must(0, os.WriteFile(out+"/kit.age", file.Bytes(), 0o644))
	must(0, os.WriteFile(out+"/kit-identity", []byte(identity.String()+"\n"), 0o644))
}
