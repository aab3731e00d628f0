//go:build node && long

package node

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/databases"
)

const stackOnAContext = `name: shop
services:
  web:
    image: BUSYBOX
    init: true
    stop_grace_period: 1s
    command: [httpd, -f, -p, "8080", -h, /site]
    ports: ["8080"]
    volumes: ["./site:/site"]
  db:
    image: DATABASE
    environment: {PGDATA: /data/pg, POSTGRES_USER: app, POSTGRES_DB: app, POSTGRES_PASSWORD: secret}
    volumes: ["data:/data"]
    tmpfs: [/var/run/postgresql]
    healthcheck: {test: [CMD, psql, "postgres://app:secret@127.0.0.1/app", -c, SELECT], interval: 5s, start_period: 5m}
volumes: {data: {}}
`

// An ownCluster holds a project, and the cluster that its team registers as the Context "office".
type ownCluster struct {
	syncedProject
	cluster secondCluster
	shop    *steading.Environment
}

// TestATeamsOwnCluster follows a second cluster from context add to context remove, with the Tenant's default settings.
func TestATeamsOwnCluster(t *testing.T) {
	beginLong(t)
	backUpToS3(t) // Pods on a Context use the built-in store's public URL, which on a local platform is below localhost.
	images := strings.NewReplacer("BUSYBOX", suite.Registry.Host()+"/local/busybox:1", "DATABASE", databases.PushPostgres(t, suite.Registry.Host()))
	cluster := startSecondCluster(t)
	m := ownCluster{cluster: cluster, syncedProject: newSyncedProject(t, "team"), shop: harness.Environment("team", "shop")}
	before, err := cluster.objects(t.Context())
	must(t, err)

	t.Log("The stack runs on the team's cluster, with a URL and an allowlist.")
	firstURL, cut := cluster.forward(t)
	m.add("--server "+firstURL+" --zone office.localhost --address 127.0.0.1 --port "+cluster.ingressPort, "office created")
	m.step("doctor --kubeconfig "+cluster.Kubeconfig(), 0, "runs the environments of team-office")
	m.step("doctor", 0, "Context team/office Running")
	m.write(map[string]string{"compose.yaml": images.Replace(stackOnAContext), "site/page": "one"})
	m.run("up --cpu 1 --memory 1Gi --storage 6Gi --expose web --access Owners --allow-host api.company.test", "placed on context office", "✓ db Running")
	must(t, cluster.Client().Get(t.Context(), client.ObjectKey{Name: names.EgressNamespace}, &corev1.Namespace{}))
	m.write(map[string]string{"site/page": "two"})
	m.run("sync")
	m.wantPage("office.localhost")
	m.owner.Run(t, psqlInShop("CREATE TABLE records (n int)")...)
	m.step("backup shop --name before", 0, "is complete")
	m.step("clone shop copy --on platform", 1, "cannot create a copy on platform")

	t.Log("An outage is named, and the URL keeps working.")
	cut()
	suite.WaitFor(t, m.shop, "reporting the outage", func(e *steading.Environment) bool { return e.Status.Context.Outage != nil })
	const outage = "context office has been unreachable since"
	m.step("why shop", 0, outage, "--from before")
	m.step("exec shop web -- true", 1, outage)
	m.step("clone shop rescue --timeout 1m", 1, outage, "--from before")
	m.wantPage("office.localhost")

	t.Log("The Context follows its cluster to a new URL, with a new token.")
	secondURL, _ := cluster.forward(t)
	m.add("--server "+secondURL, "The previous token is revoked")
	suite.WaitFor(t, m.shop, "reachable", func(e *steading.Environment) bool { return e.Status.Context.Outage == nil })

	t.Log("The stack moves away and back under a writer.")
	w := m.startWriter()
	m.step("context remove office", 1, "kubectl steading move team/shop --on platform")
	for _, target := range []string{steading.PlatformContext, "office"} {
		w.awaitMore(t)
		m.drain(target == steading.PlatformContext)
		m.step("move shop --yes --on "+target, 0, "shop moved to context "+target)
	}
	m.wantPage("office.localhost")
	w.awaitMore(t)
	m.wantRecords(w.stop())

	t.Log("The removal leaves the cluster as it was.")
	m.step("delete shop --yes --skip-backup", 0)
	m.step("context remove office --from-kubeconfig "+cluster.Kubeconfig(), 0, "Nothing of team/office is left")
	harness.Eventually(t, "the cluster has the same objects as before", func(ctx context.Context) error {
		after, err := cluster.objects(ctx)
		if diff := cmp.Diff(before, after); err == nil && diff != "" {
			return fmt.Errorf("-before, +after:\n%s", diff)
		}
		return err
	})
}

// step runs a plugin command, and stops the test unless it has the given exit code and prints the phrases.
func (m ownCluster) step(line string, code int, phrases ...string) {
	m.t.Helper()
	m.owner.Want(m.t, line, code, phrases...)
	if m.t.Failed() {
		m.t.FailNow()
	}
}

func (m ownCluster) add(flags string, phrases ...string) {
	m.t.Helper()
	m.step("context add office --yes --timeout 5m --from-kubeconfig "+m.cluster.Kubeconfig()+" "+flags, 0, phrases...)
}

func (m ownCluster) drain(drain bool) {
	m.t.Helper()
	office := &steading.Context{ObjectMeta: metav1.ObjectMeta{Namespace: m.shop.Namespace, Name: "office"}}
	must(m.t, suite.Admin.Patch(m.t.Context(), office, client.RawPatch("application/merge-patch+json", fmt.Appendf(nil, `{"spec": {"drain": %t}}`, drain))))
	want := map[bool]steading.ContextPhase{true: steading.ContextDraining, false: steading.ContextRunning}[drain]
	suite.WaitContext(m.t, office, string(want), func(c *steading.Context) bool { return c.Status.Phase == want })
}

// wantPage checks that the stack's URL is in a zone, and that only a signed-in owner sees the synced file.
func (m ownCluster) wantPage(zone string) {
	t := m.t
	t.Helper()
	(&address{e: m.shop}).awaitGate(t)
	at, err := url.Parse(m.shop.Status.URL)
	must(t, err)
	if at.Hostname() != "web.team-shop."+zone {
		t.Fatalf("the stack is at %s", at)
	}
	visitor, page := harness.NewVisitor(net.JoinHostPort("127.0.0.1", at.Port())), m.shop.Status.URL+"/page"
	visitor.Want(t, page, nil, http.StatusUnauthorized)
	owner := http.Header{"Steading-Token": {strings.TrimSpace(m.owner.Run(t, "token", "shop"))}}
	if got := visitor.Want(t, page, owner, http.StatusOK).Body; got != "two" {
		t.Errorf("the page is %q", got)
	}
}

func psqlInShop(statement string) []string {
	return []string{"exec", "shop", "db", "--", "psql", "-qAt", "-U", "app", "-c", statement}
}

func (m ownCluster) wantRecords(acknowledged []string) {
	m.t.Helper()
	stored := strings.Fields(m.owner.Run(m.t, psqlInShop("SELECT n FROM records")...))
	m.t.Logf("%d records were acknowledged, and %d are stored", len(acknowledged), len(stored))
	if missing := slices.DeleteFunc(acknowledged, func(n string) bool { return slices.Contains(stored, n) }); len(missing) > 0 {
		m.t.Errorf("these acknowledged records are missing: %v", missing)
	}
}

// A recordWriter inserts numbered records into the stack's database, wherever the stack runs. It keeps the acknowledged numbers outside the
// stack.
type recordWriter struct {
	cancel  context.CancelFunc
	running sync.WaitGroup

	mu           sync.Mutex
	acknowledged []string
}

func (m ownCluster) startWriter() *recordWriter {
	ctx, cancel := context.WithCancel(m.t.Context())
	w := &recordWriter{cancel: cancel}
	m.t.Cleanup(w.running.Wait)
	w.running.Go(func() {
		for n := 0; ctx.Err() == nil; n++ {
			insert, cancel := context.WithTimeout(ctx, time.Minute)
			err := m.owner.Command(insert, psqlInShop(fmt.Sprintf("INSERT INTO records VALUES (%d)", n))...).Run()
			cancel()
			if err != nil {
				time.Sleep(time.Second) // The stack is stopped for most of a move.
				continue
			}
			w.mu.Lock()
			w.acknowledged = append(w.acknowledged, strconv.Itoa(n))
			w.mu.Unlock()
		}
	})
	return w
}

func (w *recordWriter) count() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(w.acknowledged)
}

// awaitMore waits until further records have been acknowledged.
func (w *recordWriter) awaitMore(t *testing.T) {
	t.Helper()
	want := w.count() + 3
	harness.Eventually(t, "the writer stores records", func(context.Context) error {
		if have := w.count(); have < want {
			return fmt.Errorf("%d of %d are acknowledged", have, want)
		}
		return nil
	})
}

// stop stops the writer, and returns the acknowledged numbers.
func (w *recordWriter) stop() []string {
	w.cancel()
	w.running.Wait()
	return w.acknowledged
}
