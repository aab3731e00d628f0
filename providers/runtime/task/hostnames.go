package task

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/internal/databases"
)

var (
	// fixedNode matches the name of a RabbitMQ node that depends on neither the pod nor the namespace.
	fixedNode = regexp.MustCompile(`RABBITMQ_NODE_?NAME=[\w-]+@[\w-]+(\s|$)`)
	// namedMember matches a command that initiates a MongoDB replica set with a hostname of its own choice.
	namedMember = regexp.MustCompile(`\bhost\W{0,2}:\W{1,4}[\w.-]+:\d|MONGODB_ADVERTISED_HOSTNAME=[\w-]+(\s|$)`)
)

// boundToNamespace reports whether a component's workload runs a server that finds its data only under a hostname that a copy does not
// have: a fully qualified one, or the generated name of a pod. RabbitMQ names its data directory after its node. A member of a MongoDB
// replica set refuses reads and writes unless a hostname in the stored configuration resolves to that member.
func (w workload) boundToNamespace() bool {
	generated := w.kind != "StatefulSet" && w.template.Spec.Hostname == ""
	return slices.ContainsFunc(w.template.Spec.Containers, func(c corev1.Container) bool {
		settings := settingsOf(c)
		has := func(texts ...string) bool {
			return slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(settings, text) })
		}
		switch databases.OfImage(c.Image).Server {
		case "rabbitmq-server":
			onLocalhost := strings.Contains(c.Image, "bitnami") && !has("RABBITMQ_NODE_NAME=") // The default of Bitnami's image.
			return !fixedNode.MatchString(settings) && (has("RABBITMQ_USE_LONGNAME=true") || generated && !onLocalhost)
		case "mongod":
			return has("--replSet", "MONGODB_REPLICA_SET_") && (has(".svc") || generated && !namedMember.MatchString(settings))
		default:
			return false
		}
	})
}

// settingsOf returns a container's variables and commands as one text. It includes the probes and the postStart hook, which often initiate
// a replica set.
func settingsOf(c corev1.Container) string {
	words := slices.Concat(c.Command, c.Args)
	for _, v := range c.Env {
		words = append(words, v.Name+"="+v.Value)
	}
	for _, p := range []*corev1.Probe{c.StartupProbe, c.ReadinessProbe, c.LivenessProbe} {
		if p != nil && p.Exec != nil {
			words = append(words, p.Exec.Command...)
		}
	}
	if l := c.Lifecycle; l != nil && l.PostStart != nil && l.PostStart.Exec != nil {
		words = append(words, l.PostStart.Exec.Command...)
	}
	return strings.Join(words, " ")
}
