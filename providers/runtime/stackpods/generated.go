package stackpods

import (
	"slices"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/generatedsecrets"
)

// GeneratedSecretsOf returns the variables of the generated secrets that a container or its settings refer to.
func GeneratedSecretsOf(c steading.Container, s Settings) []string {
	return distinct(slices.Concat(generatedsecrets.InContainer(c), generatedsecrets.InData(s.Variables, s.Files)))
}

// resolveGeneratedSecrets passes generated secrets through the container's Secret, so that the pod spec contains no value. References in
// variables and files are replaced. References in commands remain, because each secret also becomes a variable, which the kubelet or the
// in-pod agent expands. That variable also keeps the container from starting if the value is lost.
func (p *pod) resolveGeneratedSecrets() {
	used, values := GeneratedSecretsOf(p.Container, p.settings), p.env.Generated
	if len(used) == 0 {
		return
	}
	p.Service = *p.DeepCopy()
	p.settings.Variables = values.ResolveData(p.settings.Variables)
	p.settings.Files = values.ResolveData(p.settings.Files)
	for i, f := range p.Files {
		p.Files[i].Content = values.Resolve(f.Content)
	}
	ownSecret := &steading.KeyReference{}
	for i, v := range p.Env {
		if len(generatedsecrets.In(v.Value)) > 0 {
			p.Env[i] = steading.ServiceVariable{Name: v.Name, From: ownSecret}
			p.settings.Variables[v.Name] = []byte(values.Resolve(v.Value))
		}
	}
	for _, variable := range used {
		p.Env = append(p.Env, steading.ServiceVariable{Name: variable, From: ownSecret})
		if value, found := values[variable]; found {
			p.settings.Variables[variable] = value
		}
	}
	p.settings.Version = Digest(p.settings.Version, p.settings.Variables)
}
