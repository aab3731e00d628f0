package install

import (
	"go/scanner"
	gotoken "go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
)

// A keyGroup holds label and annotation keys that are read on the same kinds of objects, and that the same users may set on those objects.
type keyGroup struct {
	// keys are separated by white space, and may omit "steading.dev/". A key that ends in a dot, a hyphen or a slash is a prefix.
	keys string
	// on names the fixtures on which the users in may and mayNot try to set each key.
	on          []string
	may, mayNot []user
}

// keyGroups lists every Steading label and annotation key that a provider, the composition function or the gate uses. Before you add a key,
// consider what the least trusted user who can set it could do with it.
func keyGroups() map[string]keyGroup {
	claim := []string{"Environment.steading.dev/v1alpha1 tenant-acme/adas"}
	person, colleague, otherMember := member("ada"), member("ben", "pair"), member("dan")
	return map[string]keyGroup{
		"on a claim, by operators": {
			keys: "abandon adopt-from break-glass",
			on:   claim, may: []user{operator}, mayNot: []user{argocd, owner, person, colleague},
		},
		"on an Environment, by owners and its person": {
			keys: "protected skip-final-export",
			on:   claim, may: []user{owner, person}, mayNot: []user{colleague, otherMember},
		},
		// These keys give such users no new ability: they could achieve the same through the spec or a shell. Each key affects only the
		// user's environment.
		"on an Environment, by whoever works in it": {
			keys: "accept-loss accept-restore awake-until hold. move plan-for plan-move plan-retained purge-volumes restart rollback-not-before start-empty stop. stop-timeout update",
			on:   claim, may: []user{owner, person, colleague}, mayNot: []user{otherMember},
		},
		"on a RunnerPool, by owners": {
			keys: "kill-runners",
		},
		// A member sets these keys only when requesting a backup. The label final-export takes effect only together with a spec.trigger
		// value that only provider-backup may set.
		"on a TenantExport, by owners": {
			keys: "backup.steading.dev/for-clone backup.steading.dev/start-by check-only final-export size-accepted",
			on:   []string{"TenantExport.backup.steading.dev/v1alpha1 tenant-acme/nightly"}, may: []user{owner}, mayNot: []user{person},
		},
		"on Steading's namespaces, by the platform": {
			keys: `allowed-images behind-login class composite-uid environment extended-resources generated host-suffix in-use network node-selector overdrawn
				reserved-resources reserved-runtime-classes reserved-taints runtime-class storage-class tenant tolerations user-namespace`,
			on: []string{"Namespace.v1 acme-dev", "Namespace.v1 tenant-acme"}, mayNot: []user{argocd, owner, deployer},
		},
		"on a namespace for runners, by operators": {
			keys: "runners-for",
			on:   []string{"Namespace.v1 foreign"}, may: []user{operator}, mayNot: []user{owner},
		},
		"on objects in the platform's namespaces and those of runners, by the platform": {
			keys: `cache-inputs context credential-since credential-source day dns-policy gate-route next-day pool registration registration-uuid
				runner runner-cache backup.steading.dev/secret-type contexts.steading.dev/ forgejo.steading.dev/counted forgejo.steading.dev/made-at
				gate.steading.dev/held
				gate.steading.dev/held-by- gate.steading.dev/spent gate.steading.dev/used gate.steading.dev/wake
				egress-proxy reload restricted`,
			on: []string{
				"Boundary.runtime.steading.dev/v1alpha1 steading-system/acme-dev", "UsageDay.runtime.steading.dev/v1alpha1 tenant-acme/acme-20260101",
				"Secret.v1 steading-edge/account-key", "Secret.v1 acme-ci/acme-linux-bbbbbbbb-credentials",
			},
			mayNot: []user{owner, person, deployer},
		},
		// Any user who works in an environment can choose its charts. Each key must therefore affect only that environment, within its
		// quota.
		"on objects in an environment, by its charts": {
			keys: `agent-mount avoids-nodes awaits-data before-hold component early-start follows full-start given-annotations held image-facts kept
				leaders left-out memory mounts-agent moved needs
				preparation prepared renewal replaces report restored-components restored-from unfinished-restore revision service settings step stores template
				variables volume waits release.steading.dev/class release.steading.dev/closed release.steading.dev/failed-request
				release.steading.dev/hooks release.steading.dev/image-choice release.steading.dev/image-reason release.steading.dev/left-out
				release.steading.dev/partly-checked release.steading.dev/power release.steading.dev/request release.steading.dev/settings
				release.steading.dev/workloads release.steading.dev/egress release.steading.dev/stop-timeout
				release.steading.dev/digest release.steading.dev/signature`,
			on: []string{"Secret.v1 acme-dev/another"}, may: []user{deployer}, mayNot: []user{owner, person},
		},
		// Without these keys, an operator's next recover adds a kit's settings again. They also time the first kit after a recovery.
		"on a Tenant or a ClusterProviderConfig, by whoever may change its spec": {
			keys: "recovered-at recovery-finished-at",
		},
		"outside Kubernetes: in a chart by its author, or on a machine by its administrator": {
			keys: "min-version stands-for supports workload workload-namespace workload-uid",
		},
		// Any user may set these keys on a claim. The composition function reads the key rehearsal only to keep its own temporary
		// Environment and to choose the wording of a message. A backup copies the keys project and send-ignored for the kubectl plugin.
		"no provider acts on them": {
			keys: "agent-grant compose-sources compose-volumes entrypoints project rehearsal send-ignored up-by",
		},
		// The default backups skip an Environment with the key agent or pull-request, and a Secret with the key compose-of can
		// expire. Users who can set these keys can also delete the object.
		"they only shorten the life of the object's own data": {
			keys: "agent compose-of pull-request written-at",
		},
		"it only narrows the access of the Environment's own URLs": {
			keys: "default-access",
		},
		"no label or annotation": {
			keys: `steading.dev/ chart-secrets claim context-credential definitions-asked hosts machine-credential notification-record object reference-copy task-order
				runtime.steading.dev/context-credential`,
		},
	}
}

func (g keyGroup) fullKeys() (all []string) {
	for key := range strings.FieldsSeq(g.keys) {
		if !strings.Contains(key, "/") {
			key = names.LabelPrefix + key
		}
		all = append(all, key)
	}
	return all
}

var ownKey = regexp.MustCompile(`^"([a-z]+\.)*steading\.dev/[a-z.-]*"$`)

// scanSources calls visit with each token in the Go source files of the binaries.
func scanSources(t *testing.T, visit func(file, text string)) {
	t.Helper()
	root := os.DirFS("../..")
	for _, folder := range []string{"apis", "functions", "gate", "providers"} {
		err := fs.WalkDir(root, folder, func(file string, _ fs.DirEntry, err error) error {
			if err != nil || path.Ext(file) != ".go" || strings.HasSuffix(file, "_test.go") {
				return err
			}
			source, err := fs.ReadFile(root, file)
			var s scanner.Scanner
			s.Init(gotoken.NewFileSet().AddFile(file, -1, len(source)), source, nil, 0)
			for _, kind, text := s.Scan(); kind != gotoken.EOF; _, kind, text = s.Scan() {
				visit(file, text)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

func TestEveryKeyIsListedWithItsWriters(t *testing.T) {
	used := map[string]string{}
	scanSources(t, func(file, text string) {
		if ownKey.MatchString(text) {
			used[strings.Trim(text, `"`)] = file
		}
		if text == "LabelRehearsal" && strings.HasPrefix(file, "providers/") {
			t.Errorf("%s reads the label %s, which every member can set", file, names.LabelRehearsal)
		}
	})
	groups := keyGroups()
	for name, g := range groups {
		for _, key := range g.fullKeys() {
			if used[key] == "" {
				t.Errorf("%s is listed twice, or no longer used: remove it from the group %q in keys_test.go", key, name)
			}
			delete(used, key)
		}
	}
	for key, file := range used {
		t.Errorf("%s has the new key %s. Add it to keyGroups in cluster/install/keys_test.go, to the group that says who may write it:\n\t%s",
			file, key, strings.Join(slices.Sorted(maps.Keys(groups)), "\n\t"))
	}
}

// testKeys checks the roles and the policies against keyGroups.
func (c *cluster) testKeys(t *testing.T) {
	for name, g := range keyGroups() {
		for _, u := range slices.Concat(g.may, g.mayNot) {
			may, as := slices.ContainsFunc(g.may, func(other user) bool { return other.name == u.name }), c.as(t, u)
			for _, key := range g.fullKeys() {
				if strings.ContainsAny(key[len(key)-1:], "./-") {
					key += "web"
				}
				for _, object := range g.on {
					err := change(object, "metadata: {annotations: {"+key+": 'true'}}")(t.Context(), as)
					if may && err != nil || !may && !kerrors.IsForbidden(err) {
						t.Errorf("%s: %s sets %s on %s, and gets %v", name, u.name, key, object, err)
					}
				}
			}
		}
	}
}
