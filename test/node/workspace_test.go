//go:build node

package node

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os/exec"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/fakes/githost"
	"github.com/steading-dev/steading/test/harness"
)

// webServer answers on port 3000 with a variable, its user, and the file page.
const webServer = `$SIG{TERM} = sub { exit }; $SIG{PIPE} = "IGNORE";
socket(S, 2, 1, 0); bind(S, pack("Snx12", 2, 3000)) or die $!; listen(S, 9);
while (accept(C, S)) { while (<C>) { last if /^\r$/ } open(F, "page"); print C "HTTP/1.0 200 OK\r\n\r\n$ENV{GREETING} $< ", <F>; close C }`

// ordinaryImages live at the same time in the tenant own.
func ordinaryImages(t *testing.T) {
	suite.NewTenant(t, "own", steading.TenantSpec{})
	image := pushDebian(t)
	for name, test := range map[string]func(*testing.T, *steading.Environment){
		"shop": servesItsCodeAndSecret, "hours": hoursEndAndBegin, "forward": aForwardedPortIsUse, "work": workIsUse, "checked": healthChecksAreNoUse,
		"back": failedChangesRollBack,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := harness.Environment("own", name)
			e.Spec.Version, e.Spec.Size = "", steading.MustResources("300m", "256Mi", "5Gi")
			e.Spec.Runtime = &steading.Runtime{Image: image, Command: []string{"perl", "-e", webServer}, Ports: []steading.Port{{Name: "web", Port: 3000}}}
			test(t, e)
		})
	}
}

func servesItsCodeAndSecret(t *testing.T, e *steading.Environment) {
	host := githost.Start(t, suite.Plane.Address())
	first := githost.Commit(t, host.Dir, "page", "one")
	variables := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: "shop"}, StringData: map[string]string{"GREETING": "hello"}}
	git := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: "git"}, StringData: map[string]string{"password": "wrong", "ca.crt": host.CA}}
	r := e.Spec.Runtime
	// The pod then shares its processes, and the clone has to report although it is not the first.
	r.Command, r.Args, r.Init = nil, r.Command, new(true)
	r.WorkingDir, r.EnvFrom = "/srv/shop", []steading.VariablesFrom{{Kind: "Secret", Name: "shop"}}
	r.Home = &steading.HomeVolume{Path: "/srv", Size: new(resource.MustParse("3Gi"))}
	e.Spec.Repository = &steading.Repository{URL: host.URL, SecretRef: &steading.LocalSecretReference{Name: "git"}}
	suite.Create(t, variables, git, e)
	suite.WaitFor(t, e, "refused by the server", messageHas("authentication required"))
	harness.Change(t, &suite, git, func(s *corev1.Secret) { s.Data["password"] = []byte(githost.Token) })
	suite.WaitFor(t, e, "ready", harness.Ready)
	wantPage(t, e, "hello 1000 one")
	const sizes = "jsonpath={.items[*].spec.containers[0].resources.limits.cpu} {.items[*].status.capacity.storage}"
	if out, err := kubectlIn(t, e, "get", "pods,pvc", "-o", sizes).Output(); string(out) != "300m 3Gi" {
		t.Errorf("CPU and home: %q, %v", out, err)
	}

	second := githost.Commit(t, host.Dir, "page", "two")
	leave := openShell(t, e, "test ! -e /var/run/secrets && git pull -q && echo mine >notes")
	harness.Change(t, &suite, variables, func(s *corev1.Secret) { s.Data["GREETING"] = []byte("goodbye") })
	suite.WaitFor(t, e, "with waiting variables", messageHas("until nobody uses"))
	stays(t, e, 45*time.Second, messageHas("until nobody uses"))
	wantPage(t, e, "hello 1000 two")
	leave()
	suite.WaitFor(t, e, "restarting", func(e *steading.Environment) bool { return !messageHas("variables wait")(e) })
	wantPage(t, e, "goodbye 1000 two")

	harness.Change(t, &suite, e, func(e *steading.Environment) { e.Spec.Repository.Ref = first })
	suite.WaitFor(t, e, "keeping the work", messageHas(second[:12]+" instead of "+first[:12]))
	wantPage(t, e, "goodbye 1000 two")
}

func failedChangesRollBack(t *testing.T, e *steading.Environment) {
	suite.Create(t, e)
	suite.WaitFor(t, e, "ready", harness.Ready)
	// The node's storage class cannot grow a volume.
	harness.Change(t, &suite, e, func(e *steading.Environment) {
		e.Spec.Runtime.Home = &steading.HomeVolume{Size: new(resource.MustParse("4Gi"))}
	})
	suite.WaitFor(t, e, "rolled back", messageHas("was rolled back"))
	harness.Change(t, &suite, e, func(e *steading.Environment) { e.Spec.Runtime.Home = nil })
	suite.WaitFor(t, e, "ready again", harness.Ready)

	// Without a check the change counts as ready if a busy kubelet needs more than five seconds to report the exit.
	harness.Change(t, &suite, e, func(e *steading.Environment) {
		e.Spec.Runtime.Command, e.Spec.Runtime.Ready = []string{"sh", "-c", "exit 3"}, &steading.ReadyCheck{Port: 3000}
	})
	suite.WaitFor(t, e, "rolled back", messageHas("was rolled back to version 12: ContainerCrashing"))
	wantPage(t, e, " 1000 ")
}

func hoursEndAndBegin(t *testing.T, e *steading.Environment) {
	suite.Create(t, e)
	suite.WaitFor(t, e, "ready", harness.Ready)
	// A window that ends in 20 seconds, and one that begins at a full minute, 30 to 90 seconds after that.
	now := time.Now().UTC()
	opened, opens := now.Add(-time.Hour).Truncate(time.Minute), now.Add(110*time.Second)
	harness.Change(t, &suite, e, func(e *steading.Environment) {
		e.Spec.Hours = []steading.Window{
			{Start: opened.Format("4 15 * * *"), DurationSeconds: int32(now.Sub(opened).Seconds()) + 20}, {Start: opens.Format("4 15 * * *"), DurationSeconds: 3600},
		}
	})
	suite.WaitFor(t, e, "stopped", func(e *steading.Environment) bool { return harness.Ready(e) && e.Status.Power == steading.PowerStopped })
	// More often than WaitFor, so that a short drop of Ready is seen.
	err := wait.PollUntilContextTimeout(t.Context(), 100*time.Millisecond, harness.Within, true, func(ctx context.Context) (bool, error) {
		if suite.Reload(ctx, e) == nil && (!harness.Ready(e) || e.Spec.State != steading.StateRunning) {
			t.Fatalf("state %s, %s", e.Spec.State, harness.Describe(e))
		}
		return e.Status.Power == steading.PowerRunning, nil
	})
	if err != nil {
		t.Fatalf("not started: %v: %s", err, harness.Describe(e))
	}
	wantPage(t, e, " 1000 ")
}

func aForwardedPortIsUse(t *testing.T, e *steading.Environment) {
	suite.Create(t, e)
	suite.WaitFor(t, e, "ready", harness.Ready)
	said := firstLine(t, kubectlIn(t, e, "port-forward", "--address=127.0.0.1", "deployment/own-devops", ":3000"))
	conn, err := net.Dial("tcp", strings.Fields(said)[2])
	if err != nil {
		t.Fatal(err)
	}
	idleOnlyAfter(t, e, func() { _ = conn.Close() })
}

func workIsUse(t *testing.T, e *steading.Environment) {
	e.Spec.Runtime = &steading.Runtime{Image: e.Spec.Runtime.Image}
	suite.Create(t, e)
	suite.WaitFor(t, e, "ready", harness.Ready)
	// A sixth of a core, in a process that outlives its shell.
	const work = `until (-e "done") { $t = (times)[0]; 1 while (times)[0] < $t + .1; select(undef, undef, undef, .5) }`
	openShell(t, e, "cd && (perl -e '"+work+"' >/dev/null 2>&1 &)")()
	idleOnlyAfter(t, e, func() { openShell(t, e, "cd && : >done")() })
}

func healthChecksAreNoUse(t *testing.T, e *steading.Environment) {
	e = harness.Environment("own", e.Name)
	e.Spec.StopAfterIdle = "15s"
	suite.Create(t, e)
	suite.WaitFor(t, e, "idle", stoppedAsIdle)
	harness.Change(t, &suite, e, func(e *steading.Environment) {
		metav1.SetMetaDataAnnotation(&e.ObjectMeta, names.AnnotationAwakeUntil, time.Now().Add(time.Hour).Format(time.RFC3339))
	})
	wantTold(t, "own", e.Name, "1.4.2")
}

// idleOnlyAfter expects that an environment runs on well beyond its idle time, and stops once its use has ended.
func idleOnlyAfter(t *testing.T, e *steading.Environment, end func()) {
	t.Helper()
	harness.Change(t, &suite, e, func(e *steading.Environment) { e.Spec.StopAfterIdle = "15s" })
	awake := func(e *steading.Environment) bool { return e.Status.Schedule.Is(steading.ScheduleAwake) }
	stays(t, suite.WaitFor(t, e, "measured", awake), 40*time.Second, awake)
	end()
	suite.WaitFor(t, e, "idle", stoppedAsIdle)
}

func stoppedAsIdle(e *steading.Environment) bool {
	return harness.Ready(e) && e.Status.Power == steading.PowerStopped && e.Status.Schedule.Is(steading.ScheduleIdle)
}

func messageHas(text string) func(*steading.Environment) bool {
	return func(e *steading.Environment) bool { return strings.Contains(e.Status.Message, text) }
}

// stays expects that a timer of the platform, shorter than d, does not fire.
func stays(t *testing.T, e *steading.Environment, d time.Duration, check func(*steading.Environment) bool) {
	t.Helper()
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(time.Second) {
		if !check(harness.Get(t, &suite, e)) {
			t.Fatalf("it did not stay as it was: %s", harness.Describe(e))
		}
	}
}

// wantPage asks port 80 of the Service, where the environment's route leads.
func wantPage(t *testing.T, e *steading.Environment, want string) {
	t.Helper()
	s := harness.Get(t, &suite, &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: e.Status.Namespace, Name: "own-web"}})
	c := &http.Client{Timeout: 5 * time.Second, Transport: &http.Transport{}}
	harness.Eventually(t, "the page says "+want, func(context.Context) error {
		res, err := c.Get("http://" + s.Spec.ClusterIP)
		if err != nil {
			return err
		}
		defer res.Body.Close() //nolint:errcheck // Only read.
		if page, _ := io.ReadAll(res.Body); string(page) != want {
			return fmt.Errorf("it says %q", page)
		}
		return nil
	})
}

func kubectlIn(t *testing.T, e *steading.Environment, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(t.Context(), suite.Kubectl(), append([]string{"--kubeconfig", suite.Plane.Kubeconfig(), "-n", e.Status.Namespace}, args...)...)
	cmd.Stderr = t.Output()
	return cmd
}

// openShell runs a script in a shell that stays open until leave is called.
func openShell(t *testing.T, e *steading.Environment, script string) (leave func()) {
	t.Helper()
	cmd := kubectlIn(t, e, "exec", "-i", "deployment/own-devops", "--", "sh", "-c", script+" && echo ok && read line")
	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	firstLine(t, cmd)
	return func() { _, _ = io.WriteString(in, "\n") }
}

// firstLine starts a command that ends with the test at the latest, and waits for its first line.
func firstLine(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() })
	line, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatalf("%s printed nothing: %v", cmd, err)
	}
	return line
}
