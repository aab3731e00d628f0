package specflags

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func (s *Settings) applyRuntime(r *steading.Runtime) error {
	r.Image = cmp.Or(s.Image, r.Image)
	r.WorkingDir = cmp.Or(s.WorkingDir, r.WorkingDir)
	if len(s.Command) > 0 {
		r.Command = s.Command
		r.Args = nil
	}
	if s.HomePath != "" {
		ensure(&r.Home).Path = s.HomePath
	}
	if s.HomeSize == "" {
		return nil
	}
	return setAmount(ensure(&ensure(&r.Home).Size), "home-size", s.HomeSize)
}

func (s *Settings) applyPorts(r *steading.Runtime) error {
	seen := map[string]bool{}
	for _, text := range s.Ports {
		name, number, named := strings.Cut(text, "=")
		if !named {
			name, number = "web", text
		}
		port, err := strconv.ParseUint(number, 10, 16)
		if err != nil || port == 0 || name == "" {
			return fmt.Errorf("--port %q is not a port: write a number from 1 to 65535, alone or as in api=8080", text)
		}
		if seen[name] {
			return fmt.Errorf("two ports are called %s: name each port, as in --port api=%d", name, port)
		}
		seen[name] = true
		r.Ports = put(r.Ports, steading.Port{Name: name, Port: int32(port)}, func(p steading.Port) bool { return p.Name == name })
	}
	return nil
}

// readyAddress matches a port, a path, or both.
var readyAddress = regexp.MustCompile(`^:?([0-9]*)(/\S*)?$`)

// applyReady applies --ready. Any text that is not a port or path is a command, which runs in a shell if it uses shell syntax.
func (s *Settings) applyReady(r *steading.Runtime) error {
	text := strings.TrimSpace(s.Ready)
	switch address := readyAddress.FindStringSubmatch(text); {
	case text == "":
	case strings.HasPrefix(text, "http://"), strings.HasPrefix(text, "https://"):
		return fmt.Errorf("--ready %q is a URL: write only its port and path, as in 8080/healthz", text)
	case address != nil:
		port, err := strconv.ParseUint(address[1], 10, 16)
		if (err != nil || port == 0) && (address[1] != "" || address[2] == "") {
			return fmt.Errorf("--ready %q is not a port: write a number from 1 to 65535", text)
		}
		if port == 0 && len(r.Ports) == 0 {
			return fmt.Errorf("--ready %q is a path without a port: add --port, or write 8080%s; for a command, write \"exec %s\"", text, text, text)
		}
		r.Ready = &steading.ReadyCheck{Port: int32(port), Path: address[2]}
	case strings.ContainsAny(text, "\"'\\$`|&;<>()*~\n"), strings.Contains(strings.Fields(text)[0], "="):
		r.Ready = &steading.ReadyCheck{Command: []string{"sh", "-c", text}}
	default:
		r.Ready = &steading.ReadyCheck{Command: strings.Fields(strings.TrimPrefix(text, "exec "))}
	}
	return nil
}

var sourceKinds = map[string]string{"secret": "Secret", "configmap": "ConfigMap", "cm": "ConfigMap"}

func (s *Settings) applyVariables(r *steading.Runtime) error {
	for _, text := range s.Variables {
		name, value, ok := strings.Cut(text, "=")
		if !ok || name == "" {
			return fmt.Errorf("--env %q is not a variable: write NAME=VALUE", text)
		}
		r.Env = put(r.Env, steading.Variable{Name: name, Value: value}, func(v steading.Variable) bool { return v.Name == name })
	}
	for _, text := range s.Sources {
		kind, name, _ := strings.Cut(text, "/")
		from := steading.VariablesFrom{Kind: sourceKinds[strings.ToLower(kind)], Name: name}
		if from.Kind == "" || name == "" {
			return fmt.Errorf("--env-from %q is not a valid source: write secret/NAME or configmap/NAME", text)
		}
		r.EnvFrom = put(r.EnvFrom, from, func(v steading.VariablesFrom) bool { return v == from })
	}
	return nil
}
