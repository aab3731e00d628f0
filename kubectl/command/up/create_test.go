package up_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestCreateKeepsAnEnvFileOutOfTheClaim(t *testing.T) {
	c := newCluster(t, map[string]string{"first.env": "# A comment.\nSTRIPE=other\r\n\n  STRIPE=\"hush\" \n", "second.env": "STRIPE=hush-second\n"})
	stored := func() string { return string(c.secrets["shop.compose-runtime"].Data["STRIPE"]) }
	c.wantExit("create acme/shop --image x --env-file first.env --wait=false", 0)
	claim, err := json.Marshal(c.shop())
	if err != nil || strings.Contains(string(claim), "hush") || !strings.Contains(string(claim), `"name":"shop.compose-runtime"`) || stored() != `"hush" ` {
		t.Errorf("the Secret has %q, and the claim is %s: %v", stored(), claim, err)
	}
	c.intercept = func(w http.ResponseWriter, r *http.Request) bool {
		isCreation := r.Method == http.MethodPost && strings.HasSuffix(r.URL.Path, "/environments")
		if isCreation {
			http.Error(w, "shop already exists", http.StatusConflict)
		}
		return isCreation
	}
	c.wantExit("create acme/shop --image x --env-file second.env --wait=false", 1)
	if stored() != `"hush" ` {
		t.Error("a failed create has replaced the variables of the existing environment")
	}
	if out := c.wantExit("plan acme/other --image x --env-file first.env --dry-run=client -o yaml", 0); strings.Contains(out, "hush") {
		t.Errorf("the planned claim has the value:\n%s", out)
	}
	c.wantExit("mcp --env-file first.env", 1, "--env-from secret/")
}

func TestCreateKeepsPasswordsOutOfTheClaim(t *testing.T) {
	c := newCluster(t, nil)
	const line = "create acme/shop --image x -e MODE=plain -e DB_PASSWORD=hush-variable -e API_TOKEN=$(STEADING_SECRET_API) --wait=false %s -- serve redis://:hush-word@cache"
	if out := c.wantExit(fmt.Sprintf(line, "--dry-run=client -o yaml"), 0, "sets COMMAND_WORD_1, DB_PASSWORD"); strings.Contains(out, "hush") {
		t.Errorf("the printed claim has a password:\n%s", out)
	}
	c.wantExit(fmt.Sprintf(line, ""), 0)
	from := steading.VariablesFrom{Kind: "Secret", Name: "shop.compose-runtime"}
	want := &steading.Runtime{Image: "x", Command: []string{"serve", "$(COMMAND_WORD_1)"}, EnvFrom: []steading.VariablesFrom{from}, Env: []steading.Variable{
		{Name: "MODE", Value: "plain"},
		{Name: "API_TOKEN", Value: "$(STEADING_SECRET_API)"},
		{Name: "COMMAND_WORD_1", From: &steading.KeyReference{VariablesFrom: from, Key: "COMMAND_WORD_1"}},
	}}
	if diff := cmp.Diff(want, c.shop().Spec.Runtime); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
	data := map[string][]byte{"DB_PASSWORD": []byte("hush-variable"), "COMMAND_WORD_1": []byte("redis://:hush-word@cache")}
	if diff := cmp.Diff(data, c.secrets["shop.compose-runtime"].Data); diff != "" {
		t.Errorf("the Secret: -want, +got:\n%s", diff)
	}
}
