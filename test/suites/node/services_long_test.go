//go:build node && long

package node

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/fakes/githost"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/scenarios/backups"
)

func TestServices(t *testing.T) { //nolint:tparallel // Other tests change the settings, or kill processes.
	beginLong(t)
	sideBySide(t, map[string]func(*testing.T){
		"order": servicesStartInOrder, "backups": servicesAreBackedUp, "failures": servicesRollBack, "runtime": servicesBesideARuntime,
		"source": servicesServeTheClone, "hours": servicesKeepHours, "agent": servicesTakeAnAgent,
	})
}

// servicesAreBackedUp checks that running services are backed up, cloned without a second migration, and restored in place, both
// individually and together. No service restarts for the backup, not even the one whose command is PID 1.
func servicesAreBackedUp(t *testing.T) {
	d := backups.Started(t, &suite)
	s := newShop(t, "stacksaved", func(spec *steading.EnvironmentSpec) {
		spec.Services = append(spec.Services, steading.Service{
			Name: "bare", Image: spec.Services[3].Image, Command: []string{"perl", "-e", "sleep"}, Init: new(false), StopTimeoutSeconds: 1,
			Links: steading.Links{Mounts: []steading.Mount{{Volume: "pages", Path: "/srv"}}},
		})
	})
	s.await(steading.PowerRunning)
	services := []string{"db", "worker", "web", "bare"}
	for _, service := range services {
		s.must(service, "sh", "-c", ": >/dev/shm/installed")
	}
	export := backups.NewExport("first", s.e)
	d.Run(t, export, backupv1.Complete)
	first := export.Status.Environments[0]
	t.Logf("frozen for %d ms; restarted: %s", first.FrozenMilliseconds, first.Restarted)
	if first.Attempts != 1 || first.FrozenMilliseconds == 0 || first.Restarted != "" || !first.Consistent() {
		t.Errorf("want one attempt without a restart: %+v", first)
	}
	var stores []string
	for _, store := range first.Stores {
		stores = append(stores, store.Kind+" "+store.Name)
	}
	if got := strings.Join(stores, ", "); !strings.Contains(got, "postgres db") || !strings.Contains(got, "volume-pages") || strings.Contains(got, "volume-data") {
		t.Errorf("the backup has %s", got)
	}
	d.AwaitResumed(t, s.e)
	for _, service := range services {
		if s.must(service, "sh", "-c", "test ! -e /dev/shm/installed || echo kept") != "kept" {
			t.Errorf("the backup has replaced the container of %s", service)
		}
	}
	s.wantPage("1") // The web server is thawed.

	clone := shop{t, backups.ClaimOf(t, export)}
	clone.e.Name = "copy"
	d.Run(t, clone.e, backupv1.Complete)
	clone.await(steading.PowerRunning)
	clone.wantOneRun()
	suite.Delete(t, clone.e)

	s.must("worker", "sh", "-c", ": >/out/later")
	for _, then := range []struct{ name, service, files string }{{"one", "db", "later page"}, {"all", "", "page"}} {
		s.must("db", "psql", "-U", "app", "-c", "INSERT INTO runs VALUES (2)")
		restore := backups.NewRestore(then.name, "first", s.e)
		restore.Spec.Service = then.service
		d.Run(t, restore, backupv1.Complete)
		d.AwaitResumed(t, s.e)
		s.wantOneRun()
		if have := s.must("worker", "sh", "-c", "cd /out && echo *"); have != then.files {
			t.Errorf("after the restore of %s the volume has %q, want %q", then.name, have, then.files)
		}
	}
}

// servicesRollBack checks that services are rolled back when a migration fails or a service runs out of memory, and are then stopped when
// idle.
func servicesRollBack(t *testing.T) {
	s := newShop(t, "stackback")
	s.await(steading.PowerRunning)
	says := func(words string) {
		t.Helper()
		suite.WaitFor(t, s.e, "says "+words, func(e *steading.Environment) bool { return strings.Contains(e.Status.Message, words) })
	}
	good := s.e.DeepCopy().Spec.Services
	harness.Change(t, &suite, s.e, func(e *steading.Environment) { e.Spec.Services[1].Files[0].Content = "NO SQL;" })
	says("rolled back to version " + s.e.Status.DeployedVersion + ": ContainerCrashing: service migrate: the command failed with exit code 3")
	harness.Change(t, &suite, s.e, func(e *steading.Environment) {
		e.Spec.Services = append(slices.Clone(good), steading.Service{Name: "hog", Image: good[3].Image, Memory: "64Mi", Init: new(false), Command: []string{"perl", "-e", `$x = "x" x 4e8`}})
	})
	says(`set "memory: 128Mi" for hog in spec.services`)
	harness.Change(t, &suite, s.e, func(e *steading.Environment) { e.Spec.Services = good })
	suite.WaitFor(t, s.e, "mended", harness.Ready)
	s.wantOneRun()
	harness.Change(t, &suite, s.e, func(e *steading.Environment) { e.Spec.StopAfterIdle = "20s" })
	suite.WaitFor(t, s.e, "idle", stoppedAsIdle)
}

// servicesKeepHours checks that services stop outside their hours, and restart in order with their data when the hours begin.
func servicesKeepHours(t *testing.T) {
	s := newShop(t, "stackhours")
	s.wantInOrder()
	hoursBeginIn := func(d time.Duration) {
		t.Helper()
		daily := steading.Window{Start: time.Now().UTC().Add(d).Format("4 15 * * *"), DurationSeconds: 3600}
		harness.Change(t, &suite, s.e, func(e *steading.Environment) { e.Spec.Hours = []steading.Window{daily} })
	}
	hoursBeginIn(12 * time.Hour)
	s.await(steading.PowerStopped)
	running, err := kubectlIn(t, s.e, "get", "pods", "--field-selector=status.phase=Running", "-o", "name").Output()
	if err != nil || len(running) > 0 || !s.e.Status.Schedule.Is(steading.ScheduleOutsideHours) {
		t.Errorf("the schedule is %+v, and these pods run: %s, %v", s.e.Status.Schedule, running, err)
	}
	hoursBeginIn(70 * time.Second)
	s.wantInOrder()
}

// servicesBesideARuntime checks that services share a volume with the runtime, and are reachable on its localhost.
func servicesBesideARuntime(t *testing.T) {
	suite.NewTenant(t, "stackdev", steading.TenantSpec{})
	e, image := harness.Environment("stackdev", "dev"), pushDebian(t)
	e.Spec.Version, e.Spec.Size, e.Spec.Volumes = "", steading.MustResources("600m", "1Gi", "4Gi"), []steading.Volume{{Name: "pages"}}
	pages := []steading.Mount{{Volume: "pages", Path: "/srv"}}
	e.Spec.Services = []steading.Service{{
		Name: "web", Image: image, Command: []string{"perl", "-e", webServer}, WorkingDir: "/srv", Ports: []int32{3000}, Ready: &steading.ReadyCheck{Path: "/"},
		Links: steading.Links{Mounts: pages},
	}}
	e.Spec.Runtime = &steading.Runtime{Image: image, Links: steading.Links{
		DependsOn: []steading.Dependency{{Service: "web", Until: steading.UntilHealthy}}, Localhost: []string{"web"}, Mounts: pages,
	}}
	suite.Create(t, e)
	shop{t, e}.await(steading.PowerRunning)
	const get = `open(F, ">", "/srv/page") or die $!; print F "shared"; close F;
socket(S, 2, 1, 0); connect(S, pack("SnC4x8", 2, 3000, 127, 0, 0, 1)) or die $!; syswrite(S, "GET / HTTP/1.0\r\n\r\n"); print <S>`
	if page, err := kubectlIn(t, e, "exec", "deployment/stackdev-devops", "--", "perl", "-e", get).Output(); !strings.HasSuffix(string(page), "1000 shared") {
		t.Errorf("the page is %q, %v", page, err)
	}
}

// servicesTakeAnAgent checks that a coding agent can run commands, write files and reach ports, each in the service that it names.
func servicesTakeAnAgent(t *testing.T) {
	suite.NewTenant(t, "stacklent", steading.TenantSpec{Owners: []steading.Subject{{Kind: "User", Name: "lender"}}})
	e, image := harness.Environment("stacklent", "shop"), pushDebian(t)
	e.Spec.Version = ""
	e.Spec.Size = steading.MustResources("600m", "1Gi", "4Gi")
	e.Spec.Services = []steading.Service{
		{Name: "web", Image: image, Command: []string{"perl", "-e", webServer}, WorkingDir: "/dev/shm", Ports: []int32{3000}},
		{Name: "db", Image: image, Command: []string{"perl", "-e", "sleep"}},
	}
	suite.Create(t, e)
	shop{t, e}.await(steading.PowerRunning)
	agent := suite.PluginUser(t, "lender").Agent(t, "shop")

	agent.WantRefusal(t, "run_command", in("shop", harness.Arguments{"command": "true"}), "name one of its services: web, db")
	agent.Want(t, "write_file", in("shop", harness.Arguments{"service": "web", "path": "/dev/shm/page", "content": "lent"}))
	agent.Want(t, "run_command", in("shop", harness.Arguments{"service": "web", "command": "echo /dev/shm/p*", "wait_seconds": 600}), "/dev/shm/page")
	agent.WantRefusal(t, "read_file", in("shop", harness.Arguments{"service": "db", "path": "/dev/shm/page"}), "does not exist")
	wantServed(t, fmt.Sprint(agent.Want(t, "get_address", in("shop", harness.Arguments{"service": "web"}))["url"]), " 1000 lent")
	agent.Want(t, "get_address", in("shop", harness.Arguments{"service": "db", "port": 3000}), `"listening":false`)
}

// servicesServeTheClone checks that services serve the git clone of the repository without a runtime, and follow changes of its ref.
func servicesServeTheClone(t *testing.T) {
	suite.NewTenant(t, "stacksource", steading.TenantSpec{})
	host := githost.Start(t, suite.Plane.Address())
	first := githost.Commit(t, host.Dir, "site/page", "one")
	githost.Commit(t, host.Dir, "site/page", "two")
	e := harness.Environment("stacksource", "site")
	e.Spec.Version, e.Spec.Size = "", steading.MustResources("600m", "512Mi", "2Gi")
	e.Spec.Repository = &steading.Repository{URL: host.URL, SecretRef: &steading.LocalSecretReference{Name: "git"}}
	e.Spec.Services = []steading.Service{{
		Name: "web", Image: pushDebian(t), Command: []string{"perl", "-e", webServer}, WorkingDir: "/srv", Ports: []int32{3000}, Ready: &steading.ReadyCheck{},
		Env: []steading.ServiceVariable{{Name: "GREETING", Value: "$(runs)"}}, Links: steading.Links{Mounts: []steading.Mount{{Source: "site", Path: "/srv"}}},
	}}
	git := map[string]string{"password": githost.Token, "ca.crt": host.CA}
	suite.Create(t, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: "git"}, StringData: git}, e)
	s := shop{t, e}
	s.await(steading.PowerRunning)
	s.wantPage("two")
	before := e.Status.DeployedVersion
	harness.Change(t, &suite, e, func(e *steading.Environment) { e.Spec.Repository.Ref = first })
	suite.WaitFor(t, e, "changed", func(e *steading.Environment) bool { return e.Status.DeployedVersion != before })
	s.await(steading.PowerRunning)
	s.wantPage("one")
}
