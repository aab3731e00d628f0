package recipe

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/internal/databases"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

func TestEveryRecipeOfTheCatalogueIsImplemented(t *testing.T) {
	isMissing := func(name string) bool {
		_, err := For(Target{Host: "db", Store: datastores.Store{Recipe: name}}) // Some recipes fail for other reasons, such as a missing password.
		return err != nil && strings.Contains(err.Error(), "there is no recipe")
	}
	for _, name := range databases.Recipes() {
		if isMissing(name) {
			t.Errorf("For has no case for the recipe %s", name)
		}
	}
	if !isMissing("unknown") {
		t.Error("an unknown recipe is not reported as missing")
	}
}
