package up_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path"
	"regexp"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// newRecipes has databases whose recipes need a password or a port. OPTOUT stands for the key that turns a recipe off.
const newRecipes = `name: shop
services:
  cache: {image: "redis:7", command: "redis-server --requirepass ${PW}", volumes: ["cache:/data"] OPTOUT}
  db: {image: "mysql:8", command: [--port=3307], environment: {MYSQL_ROOT_PASSWORD: a}, volumes: ["db:/var/lib/mysql"] OPTOUT}
volumes: {cache: {}, db: {}}
`

func recipeFiles(optsOut bool) map[string]string {
	optOut := ""
	if optsOut {
		optOut = ", x-steading: {stores: []}"
	}
	return map[string]string{"compose.yaml": strings.ReplaceAll(newRecipes, " OPTOUT", optOut), ".env": "PW=hunter22\n"}
}

func TestARunningDatabaseGetsANewRecipeAtOnce(t *testing.T) {
	c := newCluster(t, recipeFiles(true))
	c.wantExit("up acme/shop", 0)
	c.write(recipeFiles(false))
	c.wantExit("up acme/shop", 0, "This changes and restarts cache")
	if cache, db := c.shop().Spec.Services[0], c.shop().Spec.Services[1]; len(cache.Stores) != 1 || len(db.Stores) != 1 {
		t.Errorf("want a recipe for both, have %+v and %+v", cache, db)
	}
}

func TestUpExplainsAMissingDumpOnce(t *testing.T) {
	c := newCluster(t, map[string]string{"compose.yaml": `{name: shop, services: {db: {image: "postgres:17"}}}`})
	c.wantExit("up acme/shop", 0, "backups have no dump of db, and only copy its files, because it has no volume")
	if out := c.wantExit("up acme/shop", 0); strings.Contains(out, "no dump") {
		t.Errorf("up repeats the note:\n%s", out)
	}
}

func TestUpAndCloneFailIfACopyHasNotReceivedItsData(t *testing.T) {
	c := newCluster(t, map[string]string{"compose.yaml": `{name: shop, services: {web: {image: x}}}`})
	c.stored = func(map[string]string) {
		for _, e := range c.claims {
			e.Status.SetConditions(xpv2.Condition{
				Type: steading.ConditionRestored, Status: corev1.ConditionTrue, Reason: steading.ReasonPartiallyRestored, Message: "restored; db is not restored",
			})
		}
	}
	c.wantExit("up acme/shop", 1) // The up that creates the environment has waited for its data.
	c.wantExit("up acme/shop", 0)
	c.wantExit("up acme/shop --data-from seed", 1, "shop does not have all of its data: it was restored; db is not restored", "restore acme/shop --data-from")

	claim, err := json.Marshal(c.shop())
	if err != nil {
		t.Fatal(err)
	}
	c.intercept = func(w http.ResponseWriter, r *http.Request) bool {
		listsBackups := path.Base(r.URL.Path) == "tenantexports"
		if listsBackups {
			_, _ = fmt.Fprintf(w, `{"items": [{"metadata": {"name": "nightly"}, "status": {"environments": [
				{"name": "shop", "phase": "Complete", "dataAt": "2026-01-01T00:00:00Z", "claim": %q}]}}]}`, claim)
		}
		return listsBackups
	}
	c.wantExit("clone acme/shop twin --from nightly", 1, "twin does not have all of its data", "restore acme/twin --data-from shop")
}

func TestANewRecipeNeedsNoNewKeyInTheSecretOfAManifest(t *testing.T) {
	c := newCheckout(t, recipeFiles(true))
	c.wantExit(writeManifest, 0)
	c.write(recipeFiles(false))
	c.wantExit(checkManifest, 1, "is out of date")
	text, _, _ := c.manifest()
	c.wantExit(writeManifest, 0)
	keys := regexp.MustCompile(`key: env\.cache\.\w+`)
	if now, e, _ := c.manifest(); len(e.Spec.Services[0].Stores) != 1 || keys.FindAllString(now, -1)[1] != keys.FindString(text) {
		t.Errorf("want a recipe that needs no new key:\n%s", now)
	}
	if out := c.wantExit(checkManifest, 0, "is up to date"); strings.Contains(out, "Note") {
		t.Errorf("the check still has a note:\n%s", out)
	}
}
