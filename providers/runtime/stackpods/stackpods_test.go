package stackpods

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/podstate"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
	"github.com/steading-dev/steading/test/harness/fieldwalk"
)

func TestNoFieldOfTheRuntimeIsDroppedFromItsContainer(t *testing.T) {
	var r steading.Runtime
	fieldwalk.Each(t, &r, func(field string, set func()) {
		before := r.DeepCopy().Container()
		set()
		if reflect.DeepEqual(before, r.Container()) {
			t.Errorf("spec.runtime's %s is dropped: copy it in Runtime.Container", field)
		}
	})
}

func TestEnlargingTheHomeChangesNoPod(t *testing.T) {
	build := func(size string) []Workload {
		in := shop()
		in.Workspace.Share.Storage = resource.MustParse(size)
		v, err := Build(in)
		if err != nil {
			t.Fatal(err)
		}
		return v.Workloads
	}
	if !reflect.DeepEqual(build("2Gi"), build("4Gi")) {
		t.Error("the pods depend on the size of the home")
	}
}

func TestEachCommonFieldReachesBothPods(t *testing.T) {
	var common steading.Common
	build := func() []Workload {
		in := shop()
		in.Workspace.Runtime.Common, in.Workspace.Stack.Services[0].Common = *common.DeepCopy(), *common.DeepCopy()
		v, err := Build(in)
		if err != nil {
			t.Fatal(err)
		}
		return v.Workloads
	}
	fieldwalk.Each(t, &common, func(field string, set func()) {
		before := build()
		set()
		for i, w := range build() {
			if w.Service != "migrate" && reflect.DeepEqual(w, before[i]) {
				t.Errorf("%s has no effect on %s: use it in this package", field, w.Name)
			}
		}
	})
}

func TestAnOldOneOffContainerCannotStartWithTheSecretOfAChange(t *testing.T) {
	migration := func(change func(*steading.Service)) Workload {
		in := shop()
		change(&in.Workspace.Stack.Services[1])
		v, err := Build(in)
		if err != nil {
			t.Fatal(err)
		}
		return v.Workloads[slices.IndexFunc(v.Workloads, func(w Workload) bool { return w.Service == "migrate" })]
	}
	starts := func(pod, secret Workload) bool {
		containers := pod.Spec.Template.Spec.InitContainers
		return !slices.ContainsFunc(containers[len(containers)-1].Env, func(v corev1.EnvVar) bool {
			return v.ValueFrom != nil && v.ValueFrom.SecretKeyRef != nil && secret.Settings[v.ValueFrom.SecretKeyRef.Key] == nil
		})
	}
	old, changed := migration(func(*steading.Service) {}), migration(func(s *steading.Service) { s.Image += "-new" })
	withStore := migration(func(s *steading.Service) { s.Stores = []steading.Store{{Name: "db", Recipe: "postgres"}} })
	if !starts(old, old) || !starts(changed, changed) || !starts(old, withStore) || starts(old, changed) {
		t.Errorf("the old container starts with its own Secret: %t, with that of a store: %t, and with that of the change: %t",
			starts(old, old), starts(old, withStore), starts(old, changed))
	}
}

func TestALimitOnRetriesReachesTheAgentAndRunsNoTaskAgain(t *testing.T) {
	migration := func(retries *int32) Workload {
		in := shop()
		in.Workspace.Stack.Services[1].Retries = retries
		v, err := Build(in)
		if err != nil {
			t.Fatal(err)
		}
		return v.Workloads[slices.IndexFunc(v.Workloads, func(w Workload) bool { return w.Service == "migrate" })]
	}
	limited, unlimited := migration(new(int32(0))), migration(nil)
	containers := limited.Spec.Template.Spec.InitContainers
	if env := containers[len(containers)-1].Env; !slices.Contains(env, corev1.EnvVar{Name: service.RetriesVariable, Value: "0"}) {
		t.Errorf("the variables are %v", env)
	}
	if diff := cmp.Diff(unlimited.Settings[service.ChangeKey], limited.Settings[service.ChangeKey]); diff != "" {
		t.Errorf("the limit counts as a change of the task:\n%s", diff)
	}
}

func TestUnsetVariablesReachTheAgentAndRunNoTaskAgain(t *testing.T) {
	workloads := func(unset ...string) (db, migrate Workload) {
		in := shop()
		for i := range in.Workspace.Stack.Services {
			in.Workspace.Stack.Services[i].UnsetEnv = unset
			in.Workspace.Stack.Services[i].Command = []string{"serve"}
		}
		v, err := Build(in)
		if err != nil {
			t.Fatal(err)
		}
		of := func(name string) Workload {
			return v.Workloads[slices.IndexFunc(v.Workloads, func(w Workload) bool { return w.Service == name })]
		}
		return of("db"), of("migrate")
	}
	db, migrate := workloads("A", "B")
	c := db.Spec.Template.Spec.Containers[0]
	if !slices.Contains(c.Command, service.UnsetCommand) || !slices.Contains(c.Env, corev1.EnvVar{Name: service.UnsetVariable, Value: "A B"}) {
		t.Errorf("it runs %q with %v", c.Command, c.Env)
	}
	_, before := workloads()
	if diff := cmp.Diff(before.Settings[service.ChangeKey], migrate.Settings[service.ChangeKey]); diff != "" {
		t.Errorf("unsetEnv counts as a change of the task:\n%s", diff)
	}
}

const digestA, digestB = "sha256:aa", "sha256:bb"

// shop returns an Input with a database, a migration, and a runtime that waits for both of them.
func shop() Input {
	after := func(name string, until steading.DependencyCondition) steading.Links {
		return steading.Links{DependsOn: []steading.Dependency{{Service: name, Until: until}}}
	}
	in := Input{
		Tenant: "acme", Environment: "dev", Image: "app:1", Facts: map[string]imageconfig.Facts{}, Claims: map[string]types.UID{"acme-devops-home": "1"},
		Workspace: &v1alpha1.Workspace{
			Runtime: &steading.Runtime{Image: "app:1", Links: after("migrate", steading.UntilCompleted)},
			Stack: &v1alpha1.Stack{Services: []steading.Service{
				{Name: "db", Image: "db:1", Ready: &steading.ReadyCheck{Port: 5432}},
				{Name: "migrate", Image: "app:1", Once: true, Links: after("db", steading.UntilHealthy)},
			}},
		},
	}
	for _, c := range in.Workspace.Containers() {
		in.Facts[c.Name] = imageconfig.Facts{Image: c.Image, Digest: digestA, Cmd: []string{"serve"}}
	}
	return in
}

// A cluster simulates running the deployed workloads, with pods whose containers all succeed.
type cluster struct {
	t           *testing.T
	in          Input
	deployments map[string]*appsv1.Deployment
	// report is the termination message of the preparing init containers. trouble changes the status of the database's main container.
	report, ran string
	trouble     func(*corev1.ContainerStatus)
	// noMounts makes the node fail to mount the agent's image.
	noMounts bool
}

func (c *cluster) pods(name string) []corev1.Pod {
	d := c.deployments[name]
	if d == nil || *d.Spec.Replicas == 0 {
		return nil
	}
	pod := corev1.Pod{ObjectMeta: d.Spec.Template.ObjectMeta, Spec: d.Spec.Template.Spec}
	for _, container := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		status := corev1.ContainerStatus{Name: container.Name, ImageID: "image@" + c.ran, State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{}}}
		if container.Image == c.in.Chart.Agent && container.Image != "" {
			status.ImageID = container.Image
		}
		switch {
		case container.Name == "prepare" && c.noMounts && podstate.MountsAgent(&pod):
			status.State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CreateContainerError"}}
		case container.Name == "prepare", container.Name == "services":
			status.State.Terminated.Message = c.report
		case name == "db" && container.Name == "service" && c.trouble != nil:
			c.trouble(&status)
		}
		if container.Name == pod.Spec.Containers[0].Name {
			pod.Status.ContainerStatuses = append(pod.Status.ContainerStatuses, status)
		} else {
			pod.Status.InitContainerStatuses = append(pod.Status.InitContainerStatuses, status)
		}
	}
	return []corev1.Pod{pod}
}

// deploy deploys the input, and returns the containers whose pods use a quick start.
func (c *cluster) deploy(stopped bool) string {
	c.in.Stopped, c.in.Starts = stopped, map[string]skipinit.State{}
	for name, d := range c.deployments {
		c.in.Starts[name] = skipinit.Observe(d, c.pods(name), c.in.Claims)
	}
	v, err := Build(c.in)
	if err != nil {
		c.t.Fatal(err)
	}
	var quick []string
	for i, container := range c.in.Workspace.Containers() {
		w := v.Workloads[i]
		c.deployments[container.Name] = &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Annotations: w.Annotations}, Spec: w.Spec}
		if !slices.ContainsFunc(w.Spec.Template.Spec.InitContainers, func(c corev1.Container) bool { return c.Name == "agent" || c.Name == "prepare" }) {
			quick = append(quick, container.Name)
		}
	}
	return strings.Join(quick, " ")
}

func newCluster(t *testing.T) *cluster {
	in := shop()
	in.Chart.Agent = "agent:1"
	return &cluster{t: t, in: in, deployments: map[string]*appsv1.Deployment{}, report: `{"agent":".steading-agent/1-0000000a"}`, ran: digestA}
}

func TestWhichStartsAreQuick(t *testing.T) {
	const all = "db migrate devops"
	db := func(c *cluster) *steading.Service { return &c.in.Workspace.Stack.Services[0] }
	for name, tc := range map[string]struct {
		before, whileStopped func(*cluster)
		want                 string
	}{
		"nothing has changed":               {want: all},
		"a new variable":                    {want: all, whileStopped: func(c *cluster) { db(c).Env = []steading.ServiceVariable{{Name: "A"}} }},
		"a second stop":                     {want: all, whileStopped: func(c *cluster) { c.deploy(true) }},
		"a moved tag":                       {want: "migrate devops", whileStopped: func(c *cluster) { c.in.Facts["db"] = imageconfig.Facts{Image: "db:1", Digest: digestB} }},
		"a new mount":                       {want: "migrate devops", whileStopped: func(c *cluster) { db(c).Mounts = []steading.Mount{{Path: "/data", Volume: "data"}} }},
		"another user":                      {want: "db migrate", whileStopped: func(c *cluster) { c.in.Workspace.Runtime.User = "7" }},
		"a restore":                         {want: "migrate devops", whileStopped: func(c *cluster) { skipinit.Undo(c.deployments["db"]) }},
		"a new home":                        {whileStopped: func(c *cluster) { c.in.Claims["acme-devops-home"] = "2" }},
		"a new agent":                       {whileStopped: func(c *cluster) { c.in.Chart.Agent = "agent:2" }},
		"the node's own tag":                {before: func(c *cluster) { c.ran = digestB }},
		"no room for the agent":             {before: func(c *cluster) { c.report = "{}" }},
		"an agent elsewhere":                {before: func(c *cluster) { c.report = `{"agent":"image/bin"}` }},
		"a home that the runtime can write": {before: func(c *cluster) { c.in.Workspace.Runtime.Image = "" }},
		"a sidecar for names":               {before: func(c *cluster) { db(c).Aliases = []string{"root_db"} }},
		"an unknown command":                {want: "migrate devops", before: func(c *cluster) { c.in.Facts["db"] = imageconfig.Facts{Image: "db:1", Digest: digestA} }},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			if tc.before != nil {
				tc.before(c)
			}
			if got := c.deploy(false) + c.deploy(false) + c.deploy(true); got != "" {
				t.Fatalf("%s started quickly before a stop", got)
			}
			if tc.whileStopped != nil {
				tc.whileStopped(c)
			}
			if got := c.deploy(false); got != tc.want {
				t.Errorf("%q start quickly, want %q", got, tc.want)
			}
		})
	}
}

func TestTheReasonForRepeatedFullStartsIsReported(t *testing.T) {
	for want, before := range map[string]func(*cluster){
		"":                 func(*cluster) {},
		"different images": func(c *cluster) { c.ran = digestB },
		"nearly full":      func(c *cluster) { c.report = "{}" },
		"whole volume":     func(c *cluster) { c.in.Workspace.Runtime.Image = "" },
		"need a sidecar":   func(c *cluster) { c.in.Workspace.Stack.Services[0].Aliases = []string{"root_db"} },
		"cannot read":      func(c *cluster) { c.in.Facts["db"] = imageconfig.Facts{Image: "db:1"} },
	} {
		c := newCluster(t)
		before(c)
		for range 2 {
			c.deploy(true)
			c.deploy(false)
			if got := skipinit.FullStartReason(c.deployments["db"], c.pods("db")); !strings.Contains(got, want) || want == "" && got != "" {
				t.Errorf("the obstacle is %q, want %q", got, want)
			}
		}
	}
}

func TestAMovedTagChangesTheCommandOnlyWithTheNextRestart(t *testing.T) {
	c := newCluster(t)
	c.deploy(false)
	command := func() string {
		line := c.deployments["db"].Spec.Template.Spec.Containers[0].Command
		return strings.Join(line[slices.Index(line, "init"):], " ")
	}
	c.in.Facts["db"] = imageconfig.Facts{Image: "db:1", Digest: digestB, Cmd: []string{"other"}}
	for range 2 {
		if c.deploy(false); command() != "init 10 serve" {
			t.Errorf("the running pod has the command %q", command())
		}
	}
	c.in.Workspace.Stack.Services[0].WorkingDir = "/changed"
	if c.deploy(false); command() != "init 10 other" {
		t.Errorf("the changed pod has the command %q", command())
	}
}

func TestAContainerHasTheGroupOfItsImageUnlessItSetsAUser(t *testing.T) {
	c := newCluster(t)
	db := &c.in.Workspace.Stack.Services[0]
	group := func() *int64 {
		c.deploy(false)
		return c.deployments["db"].Spec.Template.Spec.Containers[0].SecurityContext.RunAsGroup
	}
	group()
	c.in.Facts["db"] = imageconfig.Facts{Image: "db:1", Digest: digestB, Cmd: []string{"serve"}, Group: "99"}
	if group() != nil {
		t.Error("a moved tag replaces the running pod")
	}
	db.WorkingDir = "/changed"
	if diff := cmp.Diff(new(int64(99)), group()); diff != "" {
		t.Errorf("the group of the next pod differs:\n%s", diff)
	}
	db.User = "7"
	if group() != nil {
		t.Error("another user gets the image's group")
	}
}

func TestAQuickPodStaysUntilItFails(t *testing.T) {
	for name, trouble := range map[string]func(*corev1.ContainerStatus){
		"an emptied folder": func(s *corev1.ContainerStatus) { s.State.Terminated.Message = service.Unprepared },
		"a lost agent":      func(s *corev1.ContainerStatus) { s.State.Terminated.Reason = "StartError" },
		"a lost digest": func(s *corev1.ContainerStatus) {
			s.State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff"}}
		},
	} {
		c := newCluster(t)
		c.deploy(false)
		c.deploy(true)
		c.deploy(false)
		running := c.deployments["db"].Spec
		c.in.Facts["db"] = imageconfig.Facts{Image: "db:1", Digest: digestB, Cmd: []string{"other"}}
		c.deploy(false)
		if diff := cmp.Diff(running, c.deployments["db"].Spec); diff != "" {
			t.Errorf("a moved tag restarts a pod that runs:\n%s", diff)
		}
		c.trouble = trouble
		if got := c.deploy(false); got != "migrate devops" {
			t.Errorf("after %s of db, %q start quickly", name, got)
		}
	}
}

func TestUndoRestoresTheFullPod(t *testing.T) {
	c := newCluster(t)
	c.in.Settings = map[string]Settings{"db": {Env: []steading.ServiceVariable{{Name: "GROUPED", Value: "a"}}}}
	c.deploy(false)
	full := map[string]*appsv1.Deployment{}
	for name, d := range c.deployments {
		full[name] = d.DeepCopy()
	}
	c.deploy(true)
	c.deploy(false)
	if saved := c.deployments["db"].Annotations["steading.dev/left-out"]; saved == "" || strings.Contains(saved, "GROUPED") {
		t.Errorf("want a saved pod without the grouped variables, got %q", saved)
	}
	for name, d := range c.deployments {
		if !skipinit.Undo(d) || skipinit.Undo(d) {
			t.Errorf("%s: want a change at the first call alone", name)
		}
		if diff := cmp.Diff(full[name], d); diff != "" {
			t.Errorf("%s:\n%s", name, diff)
		}
	}
}

func TestAnotherServicesFirstSecretChangesNothing(t *testing.T) {
	in := shop()
	before := built(t, in).Workloads[1]
	empty, err := SettingsOf(in.Workspace.Containers()[1], nil)
	if err != nil {
		t.Fatal(err)
	}
	in.Settings = map[string]Settings{"migrate": empty}
	after := built(t, in).Workloads[1]
	if diff := cmp.Diff(before, after); diff != "" {
		t.Error(diff)
	}
	in.KeepEmptySettings = true
	if recorded := built(t, in).Workloads[1].Settings[service.ChangeKey]; string(after.Settings[earlierChangeKey]) != string(recorded) {
		t.Error("the service runs again after an upgrade")
	}
}
