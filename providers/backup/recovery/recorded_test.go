package recovery

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"time"

	"filippo.io/age"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/test/upgrade/recorded"
	"github.com/steading-dev/steading/test/upgrade/released"
)

func TestTheKitOfEachReleaseIsRecovered(t *testing.T) {
	for _, release := range released.All[1:] {
		t.Run(release.Version, func(t *testing.T) {
			open := func(name string) *bytes.Reader {
				return bytes.NewReader(must(os.ReadFile(filepath.Join("../../..", recorded.Dir(release), name))))
			}
			kit := must(Read(open("kit.age"), must(age.ParseIdentities(open("kit-identity")))))
			var namespaces string
			for _, item := range kit.Items {
				if item.GroupVersionKind() == tenantKind {
					namespaces += "\n- {apiVersion: v1, kind: Namespace, metadata: {name: " + names.TenantNamespace(item.GetName()) + "}}" //nolint:perfsprint // A short loop.
				}
			}
			r := Recovery{Client: cluster(namespaces), Patience: time.Minute, Say: func(string) {}}
			must(0, r.Run(t.Context(), kit))
			if password := text(must(r.Client.Get(t.Context(), secretKind, "tenant-acme", "db")), "data", "password"); password != "b2xk" {
				t.Errorf("the Secret has the password %q", password)
			}
			must(r.Client.Get(t.Context(), environmentKind, "tenant-acme", "dev"))
			if release.Since("v0.6.0") {
				must(r.Client.Get(t.Context(), accountKind, "", names.Account("login:jane")))
			}
		})
	}
}
