package move

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// An interruption ends a run after a number of writes. A killed process cannot clean up, whereas Ctrl-C only cancels the context.
type interruption struct {
	afterWrites int
	ctrlC       bool
}

// run runs the command, and returns its standard output followed by its error.
func (c *cluster) run(on string, at interruption) (result string, interrupted bool) {
	ctx, cancel := context.WithCancel(c.t.Context())
	defer cancel()
	line := &connection{cluster: c, writesLeft: at.afterWrites}
	line.interrupt = func() {
		line.closed = !at.ctrlC
		interrupted = true
		cancel()
	}
	out, progress := &strings.Builder{}, &strings.Builder{}
	o := &Options{
		Streams: terminal.Streams{In: strings.NewReader(""), Out: out, Err: progress},
		Caller:  client.For(&rest.Config{Host: "http://cluster.invalid", Transport: line}, namespace), Name: "web", On: on, Timeout: time.Minute,
	}
	if err := o.Run(ctx); err != nil {
		out.WriteString("error: " + err.Error())
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	line.closed = true
	c.t.Log(progress, out)
	return out.String(), interrupted
}

func (c *cluster) wantResult(on, want string) {
	c.t.Helper()
	if got, _ := c.run(on, interruption{}); !strings.Contains(got, want) {
		c.t.Fatalf("the result is %q, want %q", got, want)
	}
}

// killBefore runs the command, and kills it before the first write that begins with the given text.
func (c *cluster) killBefore(request string) {
	c.t.Helper()
	rehearsal := newCluster(c.t)
	var writes []string
	rehearsal.beforeWrite = func(request string) { writes = append(writes, request) }
	rehearsal.run("office", interruption{})
	c.run("office", interruption{afterWrites: slices.Index(writes, request)})
}

// wantOn expects web on a context, in a state, with every record, and without a trace of a move.
func (c *cluster) wantOn(on string, state steading.EnvironmentState) {
	c.t.Helper()
	c.reconcile()
	web := c.claims["web"]
	if web == nil || web.Status.Context.Name != on || web.Spec.State != state || c.volumes[web.UID] != c.written {
		c.t.Fatalf("after %d records, the volumes have %v, and the claim is %+v", c.written, c.volumes, web)
	}
	for _, key := range []string{names.AnnotationMove, names.AnnotationSkipFinalExport} {
		if web.Annotations[key] != "" {
			c.t.Errorf("the claim has the annotation %s", key)
		}
	}
	for name, e := range c.claims {
		if name != "web" && e.Spec.State != steading.StatePlanned { // The next plan deletes an old draft.
			c.t.Errorf("the environment %s is left", name)
		}
	}
}

const newURL = "app: https://app.office.example.com\n"

func TestAMoveKeepsTheClaim(t *testing.T) {
	for _, state := range []steading.EnvironmentState{steading.StateRunning, steading.StateStopped} {
		c := newCluster(t)
		c.setState(state)
		want := c.claims["web"].Spec.DeepCopy()
		c.wantResult("office", "environment.steading.dev/web moved to context office\n"+newURL)
		c.wantOn("office", state)
		web, exports := c.claims["web"], slices.Collect(maps.Keys(c.exports))
		want.ContextRef.Name = "office"
		want.From = &steading.BackupSource{Export: strings.Join(exports, " and "), Environment: "web"}
		annotations := map[string]string{names.AnnotationUpBy: "mia", names.AnnotationComposeVolumes: "{}"}
		if diff := cmp.Diff(*want, web.Spec) + cmp.Diff(annotations, web.Annotations) + cmp.Diff(map[string]string{"team": "shop"}, web.Labels); diff != "" {
			t.Errorf("-want, +got:\n%s", diff)
		}
		c.wantResult("platform", "moved to context platform")
		c.wantOn("platform", state)
	}
}

func TestAnInterruptedMoveFinishesOnTheSecondRun(t *testing.T) {
	t.Parallel()
	var writes []string
	whole := newCluster(t)
	whole.beforeWrite = func(request string) { writes = append(writes, request) }
	whole.wantResult("office", newURL)
	for i, write := range writes {
		for _, how := range []string{"killed", "killed long ago", "Ctrl-C"} {
			t.Run(fmt.Sprint(how, " after write ", i+1), func(t *testing.T) {
				t.Parallel()
				c := newCluster(t)
				if _, interrupted := c.run("office", interruption{afterWrites: i + 1, ctrlC: how == "Ctrl-C"}); !interrupted {
					t.Fatal("the run has ended before " + write)
				}
				if how == "killed long ago" {
					c.reconcile()
					c.reconcile()
				}
				c.wantResult("office", newURL)
				c.wantOn("office", steading.StateRunning)
				if len(c.exports) != 1 || c.stops != 1 {
					t.Errorf("after %s, there are %d exports and %d stops", write, len(c.exports), c.stops)
				}
			})
		}
	}
}

func TestAMoveIsRefusedBeforeTheStop(t *testing.T) {
	annotate := func(key, value string) func(*cluster) {
		return func(c *cluster) { c.claims["web"].Annotations[key] = value }
	}
	for want, fault := range map[string]func(*cluster){
		"it is protected":                 annotate(names.AnnotationProtected, "true"),
		"3. Remove the claim from git":    annotate(gitops.ArgoCDTrackingID, "app"),
		"has the CPU architecture arm64":  func(c *cluster) { c.refusal = "office has the CPU architecture arm64" },
		"has no backup storage":           func(c *cluster) { c.noStorage = true },
		"office cannot read backups":      func(c *cluster) { c.unreachable = "office" },
		"context platform is unreachable": func(c *cluster) { c.claims["web"].Status.Context.Outage = &steading.ContextOutage{} },
		"pass --identity":                 func(c *cluster) { c.encryption = &backupv1.Encryption{Recipients: []string{"age1"}} },
		"volume docker: not backed up": func(c *cluster) {
			c.checkOmits = []runtimev1.Omission{{Name: "volume docker", Reason: "DockerVolume", Message: "not backed up"}}
		},
		"redis cache: in memory": func(c *cluster) {
			c.checkOmits = []runtimev1.Omission{{Name: "redis cache", Reason: "NoVolume", Message: "in memory"}}
		},
	} {
		t.Run(want, func(t *testing.T) {
			c := newCluster(t)
			fault(c)
			c.wantResult("office", want)
			c.wantOn("platform", steading.StateRunning)
			if c.stops > 0 || len(c.exports) > 0 {
				t.Errorf("there are %d stops and %d exports", c.stops, len(c.exports))
			}
		})
	}
}

func TestAFullQuotaDoesNotPreventAMove(t *testing.T) {
	c := newCluster(t)
	c.noRoom = true
	c.wantResult("office", newURL)
	c.wantOn("office", steading.StateRunning)
}

func TestTheOriginalStaysUnlessItsBackupHasAllData(t *testing.T) {
	beforeDeletion := func(act func(*cluster)) func(*cluster) {
		return func(c *cluster) {
			c.beforeWrite = func(request string) {
				if request == "DELETE environments/web" {
					c.beforeWrite = func(string) {}
					act(c)
				}
			}
		}
	}
	for name, fault := range map[string]func(*cluster){
		"the backup omits a volume": func(c *cluster) { c.backupOmits = []runtimev1.Omission{{Name: "volume data", Reason: "VolumeInUse"}} },
		"a user starts it":          beforeDeletion(func(c *cluster) { c.setState(steading.StateRunning) }),
		"a user starts and stops it": beforeDeletion(func(c *cluster) {
			c.setState(steading.StateRunning)
			c.setState(steading.StateStopped)
		}),
		"a restore runs": func(c *cluster) {
			c.restores = []backupv1.TenantRestore{{Spec: backupv1.TenantRestoreSpec{Environment: "web"}}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			fault(c)
			c.wantResult("office", "it stays on context platform")
			c.wantOn("platform", steading.StateRunning)
		})
	}
}

func TestAStartBetweenTwoRunsOutdatesTheBackup(t *testing.T) {
	c := newCluster(t)
	c.killBefore("DELETE environments/web")
	c.reconcile()
	c.setState(steading.StateRunning)
	c.reconcile()
	c.wantResult("office", newURL)
	c.wantOn("office", steading.StateRunning)
}

func TestAMoveToTheCurrentContextCancelsAnInterruptedMove(t *testing.T) {
	c := newCluster(t)
	c.killBefore("DELETE environments/web")
	c.wantResult("platform", "web is on context platform")
	c.wantOn("platform", steading.StateRunning)
}

func TestAFailedRestoreCanBeRepeatedOrReversed(t *testing.T) {
	for _, on := range []string{"office", "platform"} {
		c := newCluster(t)
		c.broken = "office"
		c.wantResult("office", "keeps the data. To try again")
		c.broken = ""
		c.wantResult(on, "moved to context "+on)
		c.wantOn(on, steading.StateRunning)
	}
}

func TestAnEnvironmentThatRanAfterItsMoveIsNotReplacedFromThatBackup(t *testing.T) {
	c := newCluster(t)
	c.wantResult("office", newURL)
	for _, x := range c.exports {
		x.Status.Environments[0].MoveEndedAt = new(metav1.Now())
	}
	c.reconcile()
	web := c.claims["web"]
	web.Status.Conditions = nil
	c.wantResult("platform", "its restore has not finished")
	if c.claims["web"] != web || web.DeletionTimestamp != nil {
		t.Error("the environment was deleted")
	}
}

func TestAnEnvironmentThatWasDeletedAfterItsMoveIsNotRecreated(t *testing.T) {
	c := newCluster(t)
	c.wantResult("office", newURL)
	delete(c.claims, "web")
	for _, x := range c.exports {
		x.Status.Environments[0].MoveEndedAt = new(metav1.Now())
	}
	c.wantResult("office", "kubectl steading clone acme/web web --on office")
}
