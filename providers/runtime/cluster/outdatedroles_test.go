package cluster

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"testing"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/names"
)

type cannotEscalate struct{ client.Client }

func (cannotEscalate) Update(_ context.Context, o client.Object, _ ...client.UpdateOption) error {
	return kerrors.NewForbidden(schema.GroupResource{Resource: "clusterroles"}, o.GetName(), errors.New("permissions not currently held"))
}

func TestTheErrorForAnOutdatedRoleNamesTheFileThatFixesIt(t *testing.T) {
	for _, role := range []string{names.EnvironmentDeployerRole, names.EnvironmentOwnerRole} {
		s := newAPIServer(t, nil)
		g := guardAs(t, s, "acme-edge", "edge-admin")
		installed(t, g)
		g.client = cannotEscalate{g.client}
		errorWith := func(rules []any) error {
			s.objects.change(role, func(u *unstructured.Unstructured) { u.Object["rules"] = rules })
			stale, f := g.stale(t.Context())
			g.install(t.Context(), stale, &f)
			return f.roles
		}
		err := errorWith([]any{})
		file := regexp.MustCompile(`kubectl apply -f ([^"]+)`).FindStringSubmatch(fmt.Sprint(err))
		if file == nil {
			t.Fatalf("%s: got %v, want a command", role, err)
		}
		var applied struct{ Rules []any }
		raw, err := os.ReadFile("../../../" + file[1])
		if err := errors.Join(err, yaml.Unmarshal(raw, &applied)); err != nil {
			t.Fatal(err)
		}
		if err := errorWith(applied.Rules); err != nil {
			t.Errorf("%s: after the command: %v", role, err)
		}
	}
}
