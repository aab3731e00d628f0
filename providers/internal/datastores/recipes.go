package datastores

import (
	"slices"

	"github.com/steading-dev/steading/internal/databases"
)

// The recipes that come with Steading.
const (
	Postgres = "postgres"
	MariaDB  = "mariadb"
	MySQL    = "mysql"
	Redis    = "redis"
	Valkey   = "valkey"
	Volume   = "volume"
	Keycloak = "keycloak"
	OpenBao  = "openbao"
	OpenFGA  = "openfga"
	S3       = "s3"
)

// TraitsOf returns the catalog entry for a kind of store. It is zero for an unknown kind.
func TraitsOf(kind string) databases.Entry { return databases.ByRecipe(kind) }

// recipes returns the names that a store's recipe may have.
func recipes() []string {
	return slices.DeleteFunc(databases.Recipes(), func(kind string) bool { return kind == Command })
}
