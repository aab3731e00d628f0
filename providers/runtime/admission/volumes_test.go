package admission

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// decideWithMinVolume returns the decision on the applicant when the class "sandbox" has the given minimum volume size.
func decideWithMinVolume(a Applicant, size steading.Bytes) Decision {
	s := tenant(classes, with(a))
	s.Classes[1].MinVolumeSize = size
	s.AllowedImages = []string{"docker.io/library"}
	return Decide(s)[0]
}

// See kubernetes-sigs/gcp-compute-persistent-disk-csi-driver#2038.
func TestSmallVolumesCountWithTheMinimumOfTheirClass(t *testing.T) {
	a := asks("dev", ofClass("sandbox"), runs("node:22", "1Gi"), sized(sizeOf("1", "1Gi", "12Gi"))).offered()
	a.Request.Workspace.Services = &v1alpha1.ServicesRequest{Storage: resource.MustParse("7Gi"), VolumeSizes: []steading.Bytes{"2Gi", "5Gi"}}
	const want = "the runtime (4Gi) and spec.volumes (9Gi) need with the class's minimum of 4Gi per volume, 1Gi short"
	if r := decideWithMinVolume(a, "4Gi").Refusal; r == nil || !strings.Contains(r.Message, want) {
		t.Errorf("got %+v, want %q", r, want)
	}
	for _, storage := range []string{"13Gi", "14Gi"} { // In the second iteration, the home volume is larger than the claim specifies.
		a.Request.Size = sizeOf("1", "1Gi", storage)
		d := decideWithMinVolume(a, "4Gi")
		if d.Refusal != nil || d.Granted.Grant.Workspace.Share.Storage.String() != "4Gi" {
			t.Fatalf("with %s: refusal %+v, granted %+v", storage, d.Refusal, d.Granted)
		}
		a.Granted = d.Granted
	}
}

func TestAnEnvironmentKeepsTheMinimumThatItWasCreatedWith(t *testing.T) {
	a := asks("dev", ofClass("sandbox"), runs("node:22", ""), sized(sizeOf("1", "1Gi", "12Gi"))).offered()
	a.Granted = decideWithMinVolume(a, "4Gi").Granted
	for _, class := range []string{"sandbox", "gpu", ""} {
		d := decideWithMinVolume(a.now(ofClass(class)).rests(), "10Gi")
		if got := minVolumeOf(d.Granted.Grant.Class); got != "4Gi" || (d.Refusal != nil) != (class == "") {
			t.Errorf("in class %q the minimum is %q, and the refusal %+v", class, got, d.Refusal)
		}
	}
}
