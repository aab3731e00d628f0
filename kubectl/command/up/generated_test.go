package up_test

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

const (
	toSupplied  = "STEADING_SECRET_DB is set in .env, and replaces the generated value"
	toGenerated = "STEADING_SECRET_DB is not set in .env or the shell"
)

// secretProject returns the files of a project whose service db has the given keys.
func secretProject(keys string) map[string]string {
	return map[string]string{
		"compose.yaml": "name: shop\nservices: {db: {image: '${APP_IMAGE}', entrypoint: [run], " + keys + "}}\nsecrets: {password: {environment: STEADING_SECRET_DB}}",
		"db.env":       "KEY=${STEADING_SECRET_DB}\n",
	}
}

func (c *cluster) supply(value string) {
	c.t.Helper()
	c.write(map[string]string{".env": "HOST=db\nSTEADING_SECRET_DB=" + value})
}

func (c *cluster) wantUpWithoutWarning() {
	c.t.Helper()
	if out := c.wantExit("up", 0); strings.Contains(out, "Warning") {
		c.t.Errorf("up prints a warning:\n%s", out)
	}
}

func TestUpNamesASecretThatSwitchesWhereverItIsUsed(t *testing.T) {
	for name, keys := range map[string]string{
		"Variable":          "environment: {KEY: '${STEADING_SECRET_DB:-dev}'}",
		"WithOtherVariable": "environment: {URL: 'postgres://app:${STEADING_SECRET_DB}@${HOST}'}",
		"ComposeSecret":     "secrets: [password]",
		"EnvFile":           "env_file: db.env",
		"Command":           "command: [--password, '${STEADING_SECRET_DB}']",
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t, secretProject(keys))
			c.supply("laptop")
			c.wantUpWithoutWarning()
			c.supply("")
			c.wantExit("up", 0, toGenerated, "secrets.md#rotate-a-password")
			c.wantUpWithoutWarning()
			c.supply("laptop")
			c.wantExit("up", 0, toSupplied)
			c.wantUpWithoutWarning()
		})
	}
}

func TestUpFindsASwitchInTheClaimOfAnEarlierRelease(t *testing.T) {
	for _, keys := range []string{"secrets: [password]", "env_file: db.env"} {
		c := newCluster(t, secretProject(keys))
		forget := func() {
			c.edit(func(e *steading.Environment) { delete(e.Annotations, names.AnnotationComposeSources) })
		}
		c.wantUpWithoutWarning()
		forget()
		c.wantUpWithoutWarning()
		forget()
		t.Setenv("STEADING_SECRET_DB", "laptop")
		c.wantExit("up", 0, "STEADING_SECRET_DB is set in the shell")
		forget()
		c.wantUpWithoutWarning()
		forget()
		t.Setenv("STEADING_SECRET_DB", "")
		c.wantExit("up", 0, toGenerated)
	}
}

func TestUpWarnsAboutAnEditThatReplacesASecret(t *testing.T) {
	c := newCluster(t, secretProject("environment: {SEED: own}"))
	c.wantUpWithoutWarning()
	for _, value := range []string{"${STEADING_SECRET_DB}", "${STEADING_SECRET_DB2}", "own"} {
		c.write(secretProject("environment: {SEED: '" + value + "'}"))
		c.wantExit("up", 0, "this change replaces a secret of db")
	}
}
