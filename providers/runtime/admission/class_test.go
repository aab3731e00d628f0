package admission

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/minresources/componenttotal"
)

const gpu = "nvidia.com/gpu"

// classes gives the tenant a quota of two GPUs, and allows it every class except the class named "secret".
func classes(s *State) {
	s.Classes = []v1alpha1.Class{
		{Name: "gpu", ClassSettings: v1alpha1.ClassSettings{ExtendedResources: map[string]int64{gpu: 2}}},
		{Name: "sandbox", ClassSettings: v1alpha1.ClassSettings{RuntimeClassName: "kata"}},
		{Name: "fast", ClassSettings: v1alpha1.ClassSettings{StorageClassName: "ssd"}},
		{Name: "secret"},
	}
	s.TenantClasses.Allowed = []string{"gpu", "sandbox", "fast", "missing"}
	s.Quota.ExtendedResources = &map[string]int64{gpu: 2}
}

func byDefault(class string) func(*State) { return func(s *State) { s.TenantClasses.Default = class } }

func ofClass(name string) func(*v1alpha1.Request) {
	return func(r *v1alpha1.Request) { r.Class = name }
}

// offered records that the platform's cluster can run the class.
func (a Applicant) offered() Applicant {
	a.Offers = map[string]Offer{steading.PlatformContext: {}}
	return a
}

// has returns the applicant with a grant for the named class, which must be one that the helper classes defines.
func (a Applicant) has(class string) Applicant {
	a = a.holds(steading.PlatformContext).offered()
	s := tenant(classes)
	a.Granted.Grant.Class = &v1alpha1.GrantedClass{Name: class, ClassSettings: s.allowedClass(class).ClassSettings}
	return a
}

func (a Applicant) rests() Applicant {
	a.Request.Stopped, a.Resting, a.Down = true, true, true
	return a
}

func TestWhichClassIsGranted(t *testing.T) {
	none := func(*State) {}
	plain := func() Applicant { return asks("dev").holds(steading.PlatformContext).offered() }
	named := func(class string) Applicant { return asks("dev", ofClass(class)).has(class) }
	withdrawn := func(s *State) { s.TenantClasses.Allowed = nil }
	for name, c := range map[string]struct {
		a              Applicant
		edit           func(*State)
		class, refusal string
	}{
		"Named":   {asks("dev", ofClass("gpu")).offered(), byDefault("sandbox"), "gpu", ""},
		"Default": {asks("dev").offered(), byDefault("secret"), "secret", ""},
		"None":    {asks("dev"), none, "", ""},
		"NotAllowed": {asks("dev", ofClass("secret")), none, "",
			"ClassDenied: tenant acme has no class secret: set spec.class to one of gpu, sandbox, fast"},
		"NotDefined": {asks("dev"), byDefault("missing"), "",
			"ClassDenied: the Tenant refers to class missing, but the platform has no such class"},
		"NoQuota": {asks("dev", ofClass("gpu")).offered(), func(s *State) { s.Quota.ExtendedResources = nil }, "",
			"the quota of tenant acme is 0"},
		"QuotaHeld": {asks("dev", ofClass("gpu")).offered(), with(asks("ml", ofClass("gpu")).has("gpu")), "",
			"the quota of tenant acme is 2, and 2 are used by ml"},
		"QuotaLowered": {named("gpu").now(version("2")), func(s *State) { s.Quota.ExtendedResources = nil }, "gpu", ""},
		"ChangedRunning": {named("gpu").now(ofClass("sandbox")), none, "gpu",
			"ClassCannotChange: the class can change only while the environment is stopped"},
		"ChangedStopping": {named("gpu").now(ofClass("sandbox"), stopped), none, "gpu", ""},
		"ChangedStopped":  {named("gpu").now(ofClass("sandbox")).rests(), none, "sandbox", ""},
		"RemovedStopped":  {named("gpu").now(ofClass("")).rests(), none, "", ""},
		"OtherStorage": {plain().now(ofClass("fast")).rests(), none, "",
			"cannot move from the default storage class to storage class ssd"},
		"StorageGivenUp":   {named("fast").now(ofClass("")).rests(), none, "fast", "cannot move from storage class ssd"},
		"NewDefaultWaits":  {plain().now(version("2")), byDefault("sandbox"), "", ""},
		"NewDefaultAtStop": {plain().rests(), byDefault("sandbox"), "sandbox", ""},
		"WithdrawnRuns":    {named("gpu").rests(), withdrawn, "gpu", ""},
		"WithdrawnChanges": {named("gpu").now(version("2")), withdrawn, "gpu", "ClassDenied"},
	} {
		t.Run(name, func(t *testing.T) {
			d := Decide(tenant(with(c.a), classes, c.edit))[0]
			var class, refusal string
			if d.Granted != nil {
				class = d.Granted.Grant.Class.GetName()
			}
			if d.Refusal != nil {
				refusal = d.Refusal.Reason + ": " + d.Refusal.Message
			}
			if d.Undecided || class != c.class || (refusal == "") != (c.refusal == "") || !strings.Contains(refusal, c.refusal) {
				t.Errorf("class %q, refusal %q, undecided %t; want %q and %q", class, refusal, d.Undecided, c.class, c.refusal)
			}
		})
	}
}

func TestAnEditedClassWaitsForAStopAndKeepsTheStorage(t *testing.T) {
	edited := func(s *State) {
		s.Classes[2].ClassSettings = v1alpha1.ClassSettings{StorageClassName: "nvme", UserNamespace: true}
	}
	a := asks("dev", ofClass("fast")).has("fast")
	if c := Decide(tenant(classes, edited, with(a.now(version("2")))))[0].Granted.Grant.Class; c.UserNamespace {
		t.Errorf("a running environment has changed its class: %+v", c)
	}
	a = a.rests()
	a.Granted = Decide(tenant(classes, edited, with(a)))[0].Granted
	if diff := cmp.Diff(v1alpha1.ClassSettings{StorageClassName: "ssd", UserNamespace: true}, a.Granted.Grant.Class.ClassSettings); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
	if s := tenant(classes, edited); s.needsDecision(a) {
		t.Error("it is decided again and again")
	}
}

func TestAContextThatDoesNotSupportTheClassIsSkipped(t *testing.T) {
	decide := func(offers map[string]Offer) Decision {
		a := asks("dev", ofClass("sandbox"))
		a.Offers = offers
		return Decide(tenant(classes, on(Context{Name: "a"}, Context{Name: "b"}), with(a)))[0]
	}
	lacks := Offer{Lacks: "it has no RuntimeClass kata"}
	if d := decide(map[string]Offer{"b": {}}); !d.Undecided {
		t.Errorf("it does not wait for the first context's answer: %+v", d)
	}
	if d := decide(map[string]Offer{"a": lacks, "b": {}}); d.Granted == nil || d.Granted.Grant.Context != "b" {
		t.Errorf("it is not on b: %+v", d)
	}
	r := decide(map[string]Offer{"a": lacks, "b": lacks}).Refusal
	if r == nil || !r.Placing || !strings.Contains(r.Message, "a (it has no RuntimeClass kata), b (") {
		t.Errorf("refusal: %+v", r)
	}
}

// withPods returns an applicant that requests an image, and a component with n pods of 1 CPU and one GPU.
func withPods(n int64, size string) Applicant {
	db := componentAsked("db")
	component := Candidate{Request: db, Chart: granting(db), Needs: &componenttotal.Component{Pods: []componenttotal.Pods{{
		Count: n, Containers: []componenttotal.Container{{Limits: *sizeOf("1", "1Gi", "0")}}, Extended: map[string]int64{gpu: 1},
	}}}}
	a := asks("dev", ofClass("gpu"), components(db), sized(sizeOf(size, "16Gi", "2Gi")), runs("node:22", "")).finds(component)
	a.Offers = map[string]Offer{steading.PlatformContext: {Effects: v1alpha1.RuntimeClassEffects{OverheadCPU: new(resource.MustParse("250m"))}}}
	return a
}

func TestOverheadAndGPUsCountInTheSize(t *testing.T) {
	decide := func(a Applicant) Decision {
		return Decide(tenant(classes, func(s *State) { s.AllowedImages = []string{"docker.io"} }, with(a)))[0]
	}
	// The runtime's CPU share is the size of 2500m, minus 1250m for the component and 250m for the pod overhead, minus a tenth as a
	// reserve.
	a := withPods(1, "2500m")
	g := decide(a).Granted.Grant
	if cpu := g.Workspace.Share.CPU.String(); cpu != "900m" || g.Class.RuntimeResources[gpu] != 1 {
		t.Errorf("the runtime has %s CPU and %v", cpu, g.Class.RuntimeResources)
	}
	if !a.Components[0].Needs.Pods[0].Overhead.CPU.IsZero() {
		t.Error("the needs that all tenants share were changed")
	}
	if left := decide(withPods(2, "4")).Granted.Grant.Class.RuntimeResources; left != nil {
		t.Errorf("the runtime has %v, though the component needs all", left)
	}
	for want, a := range map[string]Applicant{
		"(300m) and component db (1250m) need with the class's overhead of 250m per pod, 50m short": withPods(1, "1500m"),
		"component db needs 3 nvidia.com/gpu":                                                       withPods(3, "8"),
	} {
		if r := decide(a).Refusal; r == nil || !strings.Contains(r.Message, want) {
			t.Errorf("got %+v, want %q", r, want)
		}
	}
}

func TestStoppingAnEnvironmentFreesItsGPUs(t *testing.T) {
	giveBack := func(s *State) { s.Policy.WhileStopped = steading.StoppedGiveBack }
	s := tenant(classes, giveBack, with(
		asks("first", ofClass("gpu")).has("gpu").rests(), asks("plain").holds(steading.PlatformContext).rests(),
		asks("second", ofClass("gpu")).offered().at(time.Hour)))
	s.StopAndStart()
	if s.Applicants[2].Granted = Decide(s)[2].Granted; s.Applicants[2].Granted == nil {
		t.Fatal("the GPUs of a stopped environment are not free")
	}
	s.Applicants[0].Request.Stopped, s.Applicants[1].Request.Stopped = false, false
	s.StopAndStart()
	const want = "the environment needs 2 nvidia.com/gpu, and 2 of the tenant's 2 are used by second"
	if first := s.Applicants[0]; !first.givenBack() || !strings.Contains(first.Schedule.Message, want) {
		t.Errorf("it does not wait for its GPUs: %+v", first.Schedule)
	}
	if s.Applicants[1].givenBack() {
		t.Error("an environment without GPUs waits behind it")
	}
}
