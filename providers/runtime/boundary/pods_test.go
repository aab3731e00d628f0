package boundary

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
)

func TestANamespaceLosesItsClass(t *testing.T) {
	w, b, ns := newWorld(t, nil, claim()), boundary(), &corev1.Namespace{}
	gpu := &v1alpha1.GrantedClass{Name: "gpu", ClassSettings: v1alpha1.ClassSettings{RuntimeClassName: "nvidia"}}
	for _, c := range []*v1alpha1.GrantedClass{gpu, nil} {
		b.Spec.ForProvider.Class = c
		converge(t, w, b)
		if err := w.Get(t.Context(), client.ObjectKey{Name: b.Spec.ForProvider.Namespace}, ns); err != nil {
			t.Fatal(err)
		}
		if !class.Marked(ns, c) || ns.Annotations[names.AnnotationRuntimeClass] != "" && c == nil {
			t.Errorf("class %q: labels %v, annotations %v", c.GetName(), ns.Labels, ns.Annotations)
		}
	}
}

func TestATaskHasRoomForItsOverheadAndMayRunItsImage(t *testing.T) {
	p, e := boundary().Spec.ForProvider, &external{hasTask: true, unitImage: "mirror.example/unit:1"}
	p.Caps.CPU, p.AllowedImages = resource.MustParse("2"), []string{"docker.io/library"}
	p.Class = &v1alpha1.GrantedClass{RuntimeClassEffects: v1alpha1.RuntimeClassEffects{OverheadCPU: new(resource.MustParse("250m"))}}
	q := quota(p)
	e.raiseQuota(q, p.Class)
	if cpu := q.Spec.Hard[corev1.ResourceLimitsCPU]; cpu.String() != "3250m" {
		t.Errorf("the quota has %s CPU", &cpu)
	}
	q, e.beside = quota(p), 2
	e.raiseQuota(q, p.Class)
	if cpu := q.Spec.Hard[corev1.ResourceLimitsCPU]; cpu.String() != "5750m" {
		t.Errorf("with three steps the quota has %s CPU", &cpu)
	}
	if images := e.wantedNamespace(p, nil).Annotations[names.AnnotationAllowedImages]; images != "docker.io/library,mirror.example/unit" {
		t.Errorf("the allowed images are %s", images)
	}
}

func TestTheNamespaceRecordsTheCurrentReservationsOfClasses(t *testing.T) {
	p, e := boundary().Spec.ForProvider, &external{}
	p.Reserved = class.Reserved([]v1alpha1.Class{
		{ClassSettings: v1alpha1.ClassSettings{
			Tolerations:       []v1alpha1.Toleration{{Key: "pool", Value: "gpu"}, {Key: corev1.TaintNodeNotReady, Operator: "Exists"}},
			ExtendedResources: map[string]int64{"nvidia.com/gpu": 1},
		}},
		{ClassSettings: v1alpha1.ClassSettings{RuntimeClassName: "kata", Tolerations: []v1alpha1.Toleration{{Key: "pool", Value: "gpu"}}}},
	})
	ns := e.wantedNamespace(p, nil)
	p.Reserved = class.Reserved([]v1alpha1.Class{{Name: "plain"}})
	later := e.wantedNamespace(p, ns)
	for key, want := range map[string]string{
		names.AnnotationReservedTaints:         "nvidia.com/gpu=*:NoSchedule,pool=gpu:*",
		names.AnnotationReservedRuntimeClasses: "kata",
		names.AnnotationReservedResources:      "nvidia.com/gpu",
	} {
		if got := ns.Annotations[key]; got != want {
			t.Errorf("%s is %q, want %q", key, got, want)
		}
		if got, set := later.Annotations[key]; got != "" || !set {
			t.Errorf("%s is not emptied once no class reserves anything: %q", key, got)
		}
	}
}
