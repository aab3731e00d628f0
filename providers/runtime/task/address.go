package task

import (
	"fmt"
	"net"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/steading-dev/steading/providers/internal/datastores"
)

// hostOf returns the host of the server of a data store, with a port if the server's Service does not use the recipe's default port. If the
// store's declaration names no Service, hostOf uses the first Service, in name order, that selects the workload's pods and targets the
// recipe's port. If there is none, it uses the first Service that selects those pods.
func (in contents) hostOf(w workload, c corev1.Container, s datastores.Store) string {
	usual, host := int32(datastores.TraitsOf(s.Recipe).Port), s.Service
	for _, service := range in.services {
		selects := len(service.Spec.Selector) > 0 && labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(w.template.Labels))
		if service.Name != s.Service && (s.Service != "" || !selects) {
			continue
		}
		switch port := portTo(service, c, usual); {
		case port == 0 && host == "":
			host = service.Name
		case port == 0:
		case port == usual || service.Spec.ClusterIP == corev1.ClusterIPNone: // A headless Service translates no ports.
			return service.Name
		default:
			return net.JoinHostPort(service.Name, strconv.Itoa(int(port)))
		}
	}
	return host
}

// portTo returns the port of a Service that targets the given container port, or 0.
func portTo(service corev1.Service, c corev1.Container, target int32) int32 {
	for _, p := range service.Spec.Ports {
		named := slices.ContainsFunc(c.Ports, func(own corev1.ContainerPort) bool {
			return own.Name != "" && own.Name == p.TargetPort.StrVal && own.ContainerPort == target
		})
		if target != 0 && (named || p.TargetPort.IntVal == target || p.Port == target) {
			return p.Port
		}
	}
	return 0
}

// replicaHosts returns the DNS names of a StatefulSet's pods, if the StatefulSet has several replicas.
func (in contents) replicaHosts(w workload) (hosts []string) {
	const most = 16
	set, ok := w.Object.(*appsv1.StatefulSet)
	if !ok || w.replicas < 2 || w.replicas > most || !slices.ContainsFunc(in.services, func(s corev1.Service) bool {
		return s.Name == set.Spec.ServiceName && s.Spec.ClusterIP == corev1.ClusterIPNone
	}) {
		return nil
	}
	for i := range w.replicas {
		hosts = append(hosts, fmt.Sprintf("%s-%d.%s", set.Name, i, set.Spec.ServiceName))
	}
	return hosts
}
