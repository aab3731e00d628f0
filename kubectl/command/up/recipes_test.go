package up_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// newRecipes has databases that v0.9.0 did not dump. OPTOUT stands for the key that results in the claim of that release.
const newRecipes = `name: shop
services:
  cache: {image: "redis:7", command: "redis-server --requirepass ${PW}", volumes: ["cache:/data"] OPTOUT}
  db: {image: "mysql:8", command: [--port=3307], environment: {MYSQL_ROOT_PASSWORD: a}, volumes: ["db:/var/lib/mysql"] OPTOUT}
volumes: {cache: {}, db: {}}
`

func recipeFiles(released bool) map[string]string {
	optOut := ""
	if released {
		optOut = ", x-steading: {stores: []}"
	}
	return map[string]string{"compose.yaml": strings.ReplaceAll(newRecipes, " OPTOUT", optOut), ".env": "PW=hunter22\n"}
}

func TestANewRecipeDoesNotChangeTheClaimOfV09(t *testing.T) {
	c := newCluster(t, recipeFiles(true))
	c.wantExit("up acme/shop", 0)
	c.edit(func(e *steading.Environment) {
		e.Annotations[names.AnnotationComposeSources] = strings.ReplaceAll(e.Annotations[names.AnnotationComposeSources], `,"ownStores":true`, "")
	})
	released := c.shop().Spec.DeepCopy()
	c.write(recipeFiles(false))
	for range 2 {
		c.wantExit("up acme/shop", 0, "backups have no dump of cache, db, as before the upgrade")
		if diff := cmp.Diff(released, &c.shop().Spec); diff != "" {
			t.Errorf("up has changed the claim, which would deploy the new chart:\n%s", diff)
		}
	}
	c.wantExit("up acme/shop --force-recreate", 0)
	if cache, db := c.shop().Spec.Services[0], c.shop().Spec.Services[1]; len(cache.Stores) != 1 || len(db.Stores) != 1 {
		t.Errorf("want a recipe for both, have %+v and %+v", cache, db)
	}
}

func TestANewRecipeRestartsNoService(t *testing.T) {
	c := newCluster(t, recipeFiles(true))
	c.wantExit("up acme/shop", 0)
	c.write(recipeFiles(false))
	for range 2 {
		if out := c.wantExit("up acme/shop", 0, "backups have no dump of cache, as before the upgrade"); strings.Contains(out, "restarts") {
			t.Errorf("up announces a restart:\n%s", out)
		}
	}
	if cache, db := c.shop().Spec.Services[0], c.shop().Spec.Services[1]; len(cache.Stores) > 0 || len(cache.Env) != 1 || len(db.Stores) != 1 {
		t.Errorf("want a recipe only for db, have %+v and %+v", cache, db)
	}
	c.wantExit("up acme/shop --force-recreate", 0)
	if cache := c.shop().Spec.Services[0]; len(cache.Stores) != 1 || len(cache.Env) != 2 {
		t.Errorf("want a recipe and its password, have %+v", cache)
	}
}

func TestUpExplainsAMissingDumpOnce(t *testing.T) {
	c := newCluster(t, map[string]string{"compose.yaml": `{name: shop, services: {db: {image: "postgres:17"}}}`})
	c.wantExit("up acme/shop", 0, "backups have no dump of db, and only copy its files, because it has no volume")
	if out := c.wantExit("up acme/shop", 0); strings.Contains(out, "no dump") {
		t.Errorf("up repeats the note:\n%s", out)
	}
}

func TestUpNamesTheDataThatACopyHasNotReceived(t *testing.T) {
	c := newCluster(t, map[string]string{"compose.yaml": `{name: shop, services: {web: {image: x}}}`})
	c.stored = func(map[string]string) {
		if e := c.claims["shop"]; e != nil {
			e.Status.SetConditions(xpv2.Condition{
				Type: steading.ConditionRestored, Status: corev1.ConditionTrue, Reason: steading.ReasonPartiallyRestored, Message: "restored; db is not restored",
			})
		}
	}
	c.wantExit("up acme/shop", 0)
	c.wantExit("up acme/shop --data-from seed", 0, "Warning: shop was restored; db is not restored")
}

func TestManifestCheckAcceptsOnlyMissingRecipes(t *testing.T) {
	c := newCheckout(t, recipeFiles(true))
	c.wantExit(writeManifest, 0)
	c.write(recipeFiles(false))
	c.wantExit(checkManifest, 0, "backups can now dump cache, db")

	text, _, _ := c.manifest()
	if err := os.WriteFile(manifestFile, []byte(strings.Replace(text, "redis:7", "redis:6", 1)), 0o644); err != nil {
		t.Fatal(err)
	}
	c.wantExit(checkManifest, 1, "is out of date")

	c.wantExit(writeManifest, 0, "cache gets a variable with its password")
	keys := regexp.MustCompile(`key: env\.cache\.\w+`)
	if now, e, _ := c.manifest(); len(e.Spec.Services[0].Stores) != 1 || keys.FindAllString(now, -1)[1] != keys.FindString(text) {
		t.Errorf("want a recipe that needs no new key:\n%s", now)
	}
	if out := c.wantExit(checkManifest, 0, "is up to date"); strings.Contains(out, "Note") {
		t.Errorf("the check still has a note:\n%s", out)
	}
}
