package imagemounts

import (
	"context"
	"errors"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

func node(name, os, kubelet, runtime string) client.Object {
	return &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{corev1.LabelOSStable: os}},
		Status:     corev1.NodeStatus{NodeInfo: corev1.NodeSystemInfo{KubeletVersion: kubelet, ContainerRuntimeVersion: runtime}},
	}
}

func TestWhichClustersMountImages(t *testing.T) {
	k3s := node("k3s", "linux", "v1.35.3+k3s1", "containerd://2.2.2-k3s1")
	rejects := func(message string) func(*corev1.PodSpec) error {
		return func(*corev1.PodSpec) error { return errors.New(message) }
	}
	for name, tc := range map[string]struct {
		nodes  []client.Object
		pod    corev1.PodSpec
		admits func(*corev1.PodSpec) error
		want   bool
	}{
		"k3s":                 {nodes: []client.Object{k3s}, want: true},
		"an old Windows node": {nodes: []client.Object{k3s, node("windows", "windows", "v1.34.0", "containerd://1.7.20")}, want: true},
		"a full quota":        {nodes: []client.Object{k3s}, admits: rejects("exceeded quota: steading-quota"), want: true},
		"no node":             {},
		"an old kubelet":      {nodes: []client.Object{k3s, node("old", "linux", "v1.34.3", "containerd://2.2.2")}},
		"an old containerd":   {nodes: []client.Object{node("old", "linux", "v1.35.0", "containerd://1.6.20~ds1")}},
		"another runtime":     {nodes: []client.Object{node("other", "linux", "v1.35.0", "cri-o://1.35.0")}},
		"a sandbox":           {nodes: []client.Object{k3s}, pod: corev1.PodSpec{RuntimeClassName: new("gvisor")}},
		"a user namespace":    {nodes: []client.Object{k3s}, pod: corev1.PodSpec{HostUsers: new(false)}},
		"a policy":            {nodes: []client.Object{k3s}, admits: rejects("the volume type image is not allowed")},
		"a disabled feature":  {nodes: []client.Object{k3s}, admits: func(p *corev1.PodSpec) error { p.Volumes[0].Image = nil; return nil }},
	} {
		create := func(_ context.Context, _ client.WithWatch, obj client.Object, options ...client.CreateOption) error {
			if len((&client.CreateOptions{}).ApplyOptions(options).DryRun) == 0 {
				t.Errorf("%s: the Deployment is really created", name)
			}
			if d, ok := obj.(*appsv1.Deployment); ok && tc.admits != nil {
				return tc.admits(&d.Spec.Template.Spec)
			}
			return nil
		}
		c := fake.NewClientBuilder().WithObjects(tc.nodes...).WithInterceptorFuncs(interceptor.Funcs{Create: create}).Build()
		tc.pod.Volumes = []corev1.Volume{{VolumeSource: corev1.VolumeSource{Image: &corev1.ImageVolumeSource{Reference: "agent:1"}}}}
		if got := (Cluster{Provider: c, Deployer: c, Namespace: "acme-dev"}).Runs(t.Context(), tc.pod); got != tc.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
