package admission

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/minresources/componenttotal"
)

func runs(image, home string) func(*v1alpha1.Request) {
	return func(r *v1alpha1.Request) {
		r.Workspace = &v1alpha1.WorkspaceRequest{Digest: "of " + image + home, Image: image, Sized: true}
		if home != "" {
			r.Workspace.Home = new(resource.MustParse(home))
		}
	}
}

// shareOf runs admission for the applicant and stores the grant in the applicant. It returns the runtime's share of the resources, or the
// reason for the refusal.
func shareOf(a *Applicant) string {
	s := tenant(with(*a))
	s.AllowedImages, s.Docker = []string{"docker.io/library"}, steading.DockerAllowed
	d := Decide(s)[0]
	if a.Granted = d.Granted; d.Refusal != nil {
		return d.Refusal.Reason
	}
	return amounts(d.Granted.Grant.Workspace.Share)
}

func TestTheRuntimeGetsTheRemainingResources(t *testing.T) {
	preview := sized(sizeOf("250m", "256Mi", "2Gi"))
	measured := asks("dev", noSize).holds("platform")
	measured.Schedule = &steading.ScheduleStatus{StopAfterIdle: "1h"}
	for want, a := range map[string]Applicant{
		"250m CPU, 256Mi memory, 2Gi storage": asks("dev", runs("node:22", ""), preview),
		"8 CPU, 20Gi memory, 3Gi storage":     asks("dev", runs("node:22", "3Gi"), noSize, docker),
		"16 CPU, 36Gi memory, 2Gi storage":    asks("dev", runs("", ""), noSize),
		"4 CPU, 16Gi memory, 2Gi storage":     measured,
		"500m CPU, 512Mi memory, 2Gi storage": asks("dev", runs("", ""), sized(sizeOf("500m", "512Mi", "2Gi"))),
		"BelowFloor":                          asks("dev", runs("", ""), preview),
		"ImageDenied":                         asks("dev", runs("someone/node", "")),
		"HomeCannotShrink":                    asks("dev").holds("platform").now(runs("node", "1Gi")),
	} {
		if got := shareOf(&a); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestAShareShrinksOnlyIfItMustAndGrowsAtAStop(t *testing.T) {
	a := asks("dev", runs("node", ""), sized(sizeOf("11", "11Gi", "2Gi")))
	for _, step := range [][2]string{{"1", "9 CPU"}, {"2", "9 CPU"}, {"6", "4500m CPU"}, {"1", "4500m CPU"}} {
		request := v1alpha1.ComponentRequest{Name: "db", Version: step[0]}
		a.Request.Components = []v1alpha1.ComponentRequest{request}
		a.Components = []Candidate{{Request: request, Chart: pin, Needs: &componenttotal.Component{Pods: []componenttotal.Pods{{Count: 1, Containers: []componenttotal.Container{{Limits: *sizeOf(step[0], "1Gi", "0")}}}}}}}
		if got := shareOf(&a); !strings.HasPrefix(got, step[1]) {
			t.Fatalf("beside a component of %s CPU: %s, want %s", step[0], got, step[1])
		}
	}
	a.Request.Stopped, a.Down = true, true
	new(tenant(with(a))).StopAndStart()
	if got := amounts(a.Granted.Grant.Workspace.Share); got != "9 CPU, 9Gi memory, 2Gi storage" || a.givenBack() {
		t.Errorf("after a stop: %s, given back %t", got, a.givenBack())
	}
}

func TestAHomeVolumeKeepsItsSize(t *testing.T) {
	a := asks("dev", runs("node", "9Gi"), noSize)
	shareOf(&a)
	a.Request.Workspace = nil
	if got := shareOf(&a); got != "4 CPU, 16Gi memory, 9Gi storage" {
		t.Errorf("without spec.runtime: %s", got)
	}
	a = a.now(runs("node", "3Gi"))
	a.Seen.Home = a.Request.Workspace.Home
	if got := shareOf(&a); !strings.HasSuffix(got, "3Gi storage") {
		t.Errorf("after the volume failed to grow: %s", got)
	}
}

func TestAllowedImages(t *testing.T) {
	places := []string{"docker.io/library/node", "ghcr.io/acme/", "r.example:5000", "index.docker.io/acme"}
	for image, want := range map[string]bool{
		"node": true, "docker.io/node:22": true, "library/node@sha256:" + strings.Repeat("a", 64): true,
		"ghcr.io/acme/a/b:1": true, "r.example:5000/a": true,
		"nodejs": false, "localhost/node": false, "ghcr.io/acme-other/a": false, "r.example:50001/a": false, "r.example:5000": false,
		"index.docker.io/acme/a:1": true, "index.docker.io/library/node": false, "docker.io/acme/a": false, "ghcr.io/acme/../a": false,
	} {
		if allowed(image, places) != want {
			t.Errorf("%s: want allowed %t", image, want)
		}
	}
}
