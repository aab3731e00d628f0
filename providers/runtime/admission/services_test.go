package admission

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func serviceOf(name string, share steading.ServiceShare) v1alpha1.ServiceRequest {
	return v1alpha1.ServiceRequest{Name: name, Image: name, Share: share}
}

// splitFor runs admission for the given services, and stores the grant in the applicant. The runtime uses image; if image is empty, there
// is no runtime.
func splitFor(a *Applicant, image string, services ...v1alpha1.ServiceRequest) string {
	a.Request.Workspace = &v1alpha1.WorkspaceRequest{
		Digest: fmt.Sprint(services), Image: image, Sized: image != "",
		Services: &v1alpha1.ServicesRequest{Services: services, Alone: image == "", Storage: resource.MustParse("2Gi")},
	}
	s := tenant(with(*a))
	s.AllowedImages = []string{"docker.io/library"}
	d := Decide(s)[0]
	if a.Granted = d.Granted; d.Refusal != nil {
		return d.Refusal.Message
	}
	w := d.Granted.Grant.Workspace
	all := []string{fmt.Sprintf("%s/%s", &w.Share.CPU, &w.Share.Memory)}
	for _, g := range w.GetServices() {
		all = append(all, fmt.Sprintf("%s %s/%s", g.Name, &g.CPU, &g.Memory))
	}
	return strings.Join(all, ", ")
}

func TestTheSplitOfTheSize(t *testing.T) {
	db, web, proxy := serviceOf("db", steading.ShareLarge), serviceOf("web", steading.ShareMedium), serviceOf("proxy", steading.ShareSmall)
	fixed, linked := web, web
	linked.Linked = true
	fixed.Memory = new(resource.MustParse("700Mi"))
	receiver := v1alpha1.ServiceRequest{Name: names.SyncService, Share: steading.ShareSmall, Memory: new(resource.MustParse("128Mi"))}
	large, tight := asks("dev", noSize), asks("dev", sized(sizeOf("1", "1Gi", "4Gi")))
	for i, step := range [][2]string{
		{splitFor(&large, "node", db, web), "7/17Gi, db 4/4Gi, web 2/2Gi"},
		{splitFor(&large, "node", db, web, proxy), "7/17Gi, db 4/4Gi, web 2/2Gi, proxy 500m/512Mi"},
		{splitFor(&large, "node", db, fixed), "7/17Gi, db 4/4Gi, web 2/700Mi"},
		{splitFor(&tight, "", db, web), "0/0, db 650m/656Mi, web 350m/352Mi"},
		{splitFor(&tight, "", db, web, proxy), "0/0, db 570m/576Mi, web 310m/320Mi, proxy 110m/128Mi"},
		{splitFor(&tight, "", db, web), "0/0, db 570m/576Mi, web 310m/320Mi"},
		{splitFor(new(asks("dev", noSize)), "", web, receiver), "0/0, web 2/2Gi, steading-sync 1/128Mi"},
		{splitFor(new(asks("dev", sized(sizeOf("1", "1Gi", "4Gi")))), "", web, receiver), "0/0, web 770m/896Mi, steading-sync 230m/128Mi"},
		{splitFor(&tight, "", fixed, fixed), "memory 1Gi is below the 1400Mi that spec.services needs, 376Mi short: raise spec.size.memory"},
		{splitFor(new(asks("dev", sized(sizeOf("110m", "1Gi", "4Gi")))), "", linked, linked), "cpu 110m is below the 120m that spec.services needs (20m is for the sidecars"},
		{splitFor(&tight, "", serviceOf("a/b", ""), db, serviceOf("c/d", "")), "image docker.io/a/b of service a/b, docker.io/c/d of service c/d is not from an allowed registry"},
		{splitFor(new(asks("dev", sized(sizeOf("1", "1Gi", "3Gi")))), "", db), "storage 3Gi is below the 4Gi that the home volume (2Gi) and spec.volumes (2Gi) need"},
	} {
		if !strings.HasPrefix(step[0], step[1]) {
			t.Errorf("step %d: %s, want %s", i, step[0], step[1])
		}
	}
}

func TestASplitNeverExceedsTheAvailableResources(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		takers, room := make([]participant, 1+r.IntN(8)), r.Int64N(8000)
		for i := range takers {
			takers[i] = participant{least: 50 + r.Int64N(3)*333, weight: r.Int64N(9), had: r.Int64N(2) * r.Int64N(3000), greedy: i == 0, wish: r.Int64N(2) * 1000}
			room += takers[i].least
		}
		left := room
		for i, part := range cpu.split(room, takers) {
			if left -= part; part < takers[i].least || left < 0 {
				t.Fatalf("%+v get %d of %d", takers, cpu.split(room, takers), room)
			}
		}
	}
}
