package stackpods

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/probe"
	"github.com/steading-dev/steading/agent/service"
)

// variables returns the container's environment variables, and stores the secret ones in the container's Secret.
func (p *pod) variables() []corev1.EnvVar {
	all := []corev1.EnvVar{{Name: "STEADING_TENANT", Value: p.env.Tenant}, {Name: "STEADING_ENVIRONMENT", Value: p.env.Environment}}
	if p.IsRuntime() {
		all = append(all, p.runtimeVariables()...)
	} else {
		all = append(all, corev1.EnvVar{Name: "STEADING_SERVICE", Value: p.Name})
	}
	all = slices.Concat(all, p.checkVariables(), p.revisionVariables())
	if p.startsAsRoot() {
		all = append(all, corev1.EnvVar{Name: service.UserVariable, Value: p.User})
	}
	if len(p.UnsetEnv) > 0 {
		all = append(all, corev1.EnvVar{Name: service.UnsetVariable, Value: strings.Join(p.UnsetEnv, " ")})
	}
	if len(p.Ulimits) > 0 {
		all = append(all, corev1.EnvVar{Name: service.UlimitsVariable, Value: p.ulimits()})
	}
	if check := p.Check(); check != nil && check.TimeoutSeconds > 0 {
		all = append(all, corev1.EnvVar{Name: probe.TimeoutVariable, Value: strconv.Itoa(int(check.TimeoutSeconds))})
	}
	if asked := p.env.Restarts.Asked[p.Name]; asked != "" {
		all = append(all, corev1.EnvVar{Name: service.RestartVariable, Value: literal(asked)[0]})
	}
	if p.isOneOff() {
		all = append(all, p.oneOffVariables()...)
	}
	// Reference each Secret key even if it is missing, as it may be while the environment is stopped, so that the container cannot start
	// without it.
	for _, name := range distinct(slices.Concat(slices.Collect(maps.Keys(p.settings.Variables)), p.secretVariables())) {
		if value, found := p.settings.Variables[name]; found {
			p.data["env."+name] = append([]byte{}, value...)
		}
		all = append(all, p.fromSecret(name, "env."+name))
	}
	for _, v := range p.Env {
		if v.From == nil {
			all = append(all, corev1.EnvVar{Name: v.Name, Value: literal(v.Value)[0]})
		}
	}
	return all
}

func (p *pod) ulimits() string {
	var all service.Ulimits
	for _, u := range p.Ulimits {
		all = append(all, service.Ulimit(u))
	}
	return service.Argument(all)
}

func (p *pod) checkVariables() []corev1.EnvVar {
	check := p.Check()
	switch {
	case check == nil:
		return nil
	case check.Port == 0:
		return []corev1.EnvVar{{Name: service.ExpandVariable, Value: strings.Join(p.secretVariables(), ",")}}
	}
	address := &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{APIVersion: "v1", FieldPath: "status.podIP"}}
	return []corev1.EnvVar{{Name: "STEADING_READY_PORT", Value: strconv.Itoa(int(check.Port))}, {Name: probe.AddressVariable, ValueFrom: address}}
}

// changeDigest returns a digest of the settings whose change reruns a one-off command. The digest is not salted, so that it is the same in
// an environment that was cloned from a backup.
func (p *pod) changeDigest(settings Settings) string {
	s := p.Service
	s.Share, s.CPU, s.Memory, s.ExtendedResources = "", nil, "", nil
	s.Aliases, s.DependsOn = nil, nil
	s.Update = nil
	s.Retries = nil
	s.UnsetEnv = nil
	s.PreStop = nil
	s.Ulimits = nil
	s.DockerResolver = false
	if s.Ready != nil {
		s.Ready = s.Ready.DeepCopy()
		s.Ready.TimeoutSeconds = 0
	}
	return Digest(s, settings.Variables, settings.Files, p.plan.Clone)
}

func (p *pod) fromSecret(name, key string) corev1.EnvVar {
	selector := &corev1.SecretKeySelector{LocalObjectReference: corev1.LocalObjectReference{Name: p.secret}, Key: key}
	return corev1.EnvVar{Name: name, ValueFrom: &corev1.EnvVarSource{SecretKeyRef: selector}}
}

// secretVariables returns the names of the variables that come from a Secret or ConfigMap key. A command may reference them.
func (p *pod) secretVariables() (all []string) {
	for _, v := range p.Env {
		if v.From != nil {
			all = append(all, v.Name)
		}
	}
	return all
}
