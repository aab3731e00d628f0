package stackpods

import (
	"maps"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
)

// addressSource returns the envFrom source that provides the environment's URL variables when a container starts. Every pod references this
// ConfigMap, even without URLs, so adding a URL does not change the pod template.
func (p *pod) addressSource() []corev1.EnvFromSource {
	source := &corev1.ConfigMapEnvSource{LocalObjectReference: corev1.LocalObjectReference{Name: names.Addresses(p.env.Tenant)}, Optional: new(true)}
	return []corev1.EnvFromSource{{ConfigMapRef: source}}
}

// resolveAddresses replaces the references to the environment's URL variables in the container's variables, commands and files. A container
// with such a reference therefore restarts when the URL changes. A reference to an undefined variable is left unchanged.
func (p *pod) resolveAddresses() {
	used := map[string]string{}
	resolve := func(text string) string {
		for _, variable := range names.AddressesIn(text) {
			if value, known := p.env.Addresses[variable]; known {
				text = strings.ReplaceAll(text, names.AddressReference(variable), value)
				used[variable] = value
			}
		}
		return text
	}
	p.Service = *p.DeepCopy()
	lines := [][]string{p.Command, p.Args}
	if p.Ready != nil {
		lines = append(lines, p.Ready.Command)
	}
	for _, words := range lines {
		for i := range words {
			words[i] = resolve(words[i])
		}
	}
	for i := range p.Env {
		p.Env[i].Value = resolve(p.Env[i].Value)
	}
	for i := range p.Files {
		p.Files[i].Content = resolve(p.Files[i].Content)
	}
	for _, data := range []*map[string][]byte{&p.settings.Variables, &p.settings.Files} {
		*data = maps.Clone(*data)
		for key, value := range *data {
			if resolved := resolve(string(value)); resolved != string(value) {
				(*data)[key] = []byte(resolved)
			}
		}
	}
	if len(used) > 0 {
		p.settings.Version = Digest(p.settings.Version, used)
	}
}
