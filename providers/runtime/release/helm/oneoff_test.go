package helm

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/providers/runtime/render"
)

func TestARollbackRunsNoOneOffService(t *testing.T) {
	const oneOff = `apiVersion: apps/v1
kind: Deployment
metadata: {name: a, labels: {steading.dev/service: a}, annotations: {%s}}
spec: {template: {spec: {initContainers: [{name: prepare, command: [fill]}, {name: service, command: [migrate]}]}}}`
	const secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: a, labels: {%s}}\ndata: {change: djE=}"
	for manifest, want := range map[string]string{
		fmt.Sprintf(secret, "steading.dev/service: a"):  base64.StdEncoding.EncodeToString([]byte(service.RolledBack("v1"))),
		fmt.Sprintf(secret, ""):                         "change:djE=",
		fmt.Sprintf(oneOff, "steading.dev/template: x"): "command:[migrate]",
		fmt.Sprintf(oneOff, ""):                         "[fill] name:prepare] map[command:[/.steading/bin/agent check --]",
	} {
		objs, err := render.Objects([]byte(manifest))
		for range 2 { // Twice, because a rollback may be repeated from its own record.
			if err == nil {
				err = new(Client).skipOneOffs(objs)
			}
		}
		if err != nil || !strings.Contains(fmt.Sprint(objs[0].Object), want) {
			t.Errorf("%s\nbecomes %v, %v; want %s in it", manifest, objs, err, want)
		}
	}
}
