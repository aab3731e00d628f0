package kubectl

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"net/netip"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/resource"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
)

// settings are the flags that describe an environment. The API server validates what they become.
type settings struct {
	image, version, context, class    string
	cpu, memory, storage              string
	homeSize, homePath, workingDir    string
	repository, ref, repositorySecret string
	ready, access                     string
	stopAfterIdle, expireAfter        string
	ports, variables, sources         []string
	variableFiles, hours, allowed     []string
	command                           []string
	docker, isolated, unexposed       bool
	// wake is nil without its flag, since a tenant may wake by default.
	wake *bool
}

// flags takes the size, the periods and the isolation that are already set as defaults.
func (s *settings) flags(cmd *cobra.Command, c *caller.Caller) {
	f := cmd.Flags()
	f.SortFlags = false
	f.StringVar(&s.image, "image", "", "Image to run, such as node:22")
	f.StringVar(&s.version, "version", "", "Version of the tenant's or the platform's image, instead of --image")
	f.StringSliceVar(&s.ports, "port", nil, "Port that it listens on, as `[NAME=]NUMBER`; the name defaults to web (repeatable)")
	f.StringVar(&s.ready, "ready", "", "`CHECK` that it works: a port (8080), an HTTP path (/healthz, 8080/healthz) or a command (pg_isready -q)")
	f.StringArrayVarP(&s.variables, "env", "e", nil, "Variable, as `NAME=VALUE` (repeatable)")
	f.StringArrayVar(&s.variableFiles, "env-file", nil, "`FILE` of variables that are not secret, with one NAME=VALUE a line (repeatable)")
	f.StringSliceVar(&s.sources, "env-from", nil, "Variables from `secret/NAME` or configmap/NAME (repeatable)")
	f.StringVar(&s.cpu, "cpu", s.cpu, "CPU, such as 500m")
	f.StringVar(&s.memory, "memory", s.memory, "Memory, such as 4Gi")
	f.StringVar(&s.storage, "storage", s.storage, "Storage for the home and all other volumes, such as 20Gi")
	f.StringVar(&s.homeSize, "home-size", "", "Size of the volume that outlives restarts")
	f.StringVar(&s.homePath, "home-path", "", "Where that volume is mounted")
	f.StringVar(&s.workingDir, "workdir", "", "`FOLDER` in which the command and shells start")
	f.StringVar(&s.class, "class", "", "The operator's class of nodes and storage, such as gpu")
	f.StringVar(&s.context, "on", "", "The tenant's `CONTEXT` to run on, or platform")
	f.StringVar(&s.repository, "repository", "", "`URL` of a git repository to clone into the home")
	f.StringVar(&s.ref, "ref", "", "Branch, tag or commit of the repository")
	f.StringVar(&s.repositorySecret, "repository-secret", "", "`SECRET` of the tenant with the repository's password or SSH key")
	f.StringArrayVar(&s.hours, "hours", nil, "When it runs, as in 'Mon-Fri 8:00-20:00 Europe/Berlin'; days and zone are optional (repeatable)")
	f.StringVar(&s.stopAfterIdle, "stop-after-idle", s.stopAfterIdle, "Stop it after this `PERIOD` without use, such as 2h")
	f.StringVar(&s.expireAfter, "expire-after", s.expireAfter, "Delete its data after this `PERIOD`, such as 14d")
	f.BoolVar(&s.docker, "docker", false, "Run a docker daemon beside it")
	f.BoolVar(&s.isolated, "isolated", s.isolated, "Isolate its network")
	f.StringSliceVar(&s.allowed, "allow", nil, "What it reaches although isolated, as `CIDR[:PORT]`, such as 10.0.8.7/32:443 (repeatable)")
	f.BoolVar(&s.unexposed, "no-expose", false, "Give its first port no address outside")
	choiceFlag(cmd, &s.access, "access", "", "Who may open its address",
		string(steading.AccessOwners), string(steading.AccessSignedIn), string(steading.AccessPublic))
	f.BoolFunc("wake", "Let a request to its address start it when it is idle", func(text string) error {
		wake, err := strconv.ParseBool(text)
		s.wake = &wake
		return err
	})
	completeFlag(cmd, "on", func(cmd *cobra.Command) []string {
		offers := []string{steading.PlatformContext}
		for _, name := range c.Complete(cmd.Context(), "", "", caller.Contexts) {
			offers = append(offers, path.Base(name))
		}
		return offers
	})
}

// takeCommand keeps what follows "--", and returns the arguments before it.
func (s *settings) takeCommand(cmd *cobra.Command, args []string) []string {
	if dash := cmd.ArgsLenAtDash(); dash >= 0 {
		args, s.command = args[:dash], args[dash:]
	}
	return args
}

// apply changes what the flags name, and leaves the rest.
func (s *settings) apply(e *steading.Environment) error {
	spec := &e.Spec
	spec.Version, spec.Class = cmp.Or(s.version, spec.Version), cmp.Or(s.class, spec.Class)
	spec.Expose.Access, spec.Expose.Wake = cmp.Or(steading.Access(s.access), spec.Expose.Access), cmp.Or(s.wake, spec.Expose.Wake)
	spec.StopAfterIdle = cmp.Or(steading.Period(s.stopAfterIdle), spec.StopAfterIdle)
	spec.ExpireAfter = cmp.Or(steading.Period(s.expireAfter), spec.ExpireAfter)
	spec.Docker.Enabled = spec.Docker.Enabled || s.docker
	if s.context != "" {
		spec.ContextRef = &steading.ContextReference{Name: s.context}
	}
	if s.unexposed {
		spec.Expose.Enabled = new(false)
	}
	runtime := cmp.Or(spec.Runtime, &steading.Runtime{})
	err := errors.Join(s.applyRuntime(runtime), s.applyPorts(runtime), s.applyVariables(runtime), s.applyReady(runtime))
	if !reflect.ValueOf(*runtime).IsZero() {
		spec.Runtime = runtime
	}
	return errors.Join(err, s.applyRepository(spec), s.applyNetwork(spec), s.applyHours(spec), s.applySize(e))
}

func (s *settings) applyRepository(spec *steading.EnvironmentSpec) error {
	if s.repository+s.ref+s.repositorySecret == "" {
		return nil
	}
	r := ensure(&spec.Repository)
	if s.repositorySecret != "" {
		r.SecretRef = &steading.LocalSecretReference{Name: strings.TrimPrefix(s.repositorySecret, "secret/")}
	}
	switch r.URL, r.Ref = cmp.Or(s.repository, r.URL), cmp.Or(s.ref, r.Ref); {
	case r.URL != "":
		return nil
	case s.ref != "":
		return errors.New("--ref needs --repository")
	default:
		return errors.New("--repository-secret needs --repository")
	}
}

func (s *settings) applyNetwork(spec *steading.EnvironmentSpec) error {
	if s.isolated {
		ensure(&spec.Network).Isolated = true
	}
	for _, text := range s.allowed {
		address, rest, _ := strings.Cut(text, "/")
		bits, number, hasPort := strings.Cut(rest, ":")
		network, err := netip.ParsePrefix(address + "/" + bits)
		port, _ := strconv.ParseUint(number, 10, 32)
		switch {
		case err != nil, hasPort && (port == 0 || port > math.MaxUint16):
			return fmt.Errorf("--allow %q is not a network: write 10.0.8.0/24, or 10.0.8.7/32:443 for one port of one address", text)
		case spec.Network == nil || !spec.Network.Isolated:
			return errors.New("--allow needs --isolated")
		}
		to := steading.Destination{CIDR: network.String(), Port: int32(port)} //nolint:gosec // Checked above.
		spec.Network.Allow = put(spec.Network.Allow, to, func(d steading.Destination) bool { return d == to })
	}
	return nil
}

func (s *settings) applyHours(spec *steading.EnvironmentSpec) error {
	if len(s.hours) > 0 {
		spec.Hours = nil
	}
	for _, text := range s.hours {
		window, err := parseHours(text)
		if err != nil {
			return fmt.Errorf("--hours %q: %w", text, err)
		}
		spec.Hours = append(spec.Hours, window)
	}
	return nil
}

func ensure[T any](section **T) *T {
	if *section == nil {
		*section = new(T)
	}
	return *section
}

// applySize completes a size, since the API takes all three amounts or none.
func (s *settings) applySize(e *steading.Environment) error {
	if s.cpu+s.memory+s.storage == "" {
		return nil
	}
	small := steading.MustResources("1", "1Gi", "5Gi")
	if e.Spec.Runtime == nil {
		small = steading.MustResources("4", "16Gi", "5Gi") // The default runtime has fixed limits.
	}
	size := cmp.Or(e.Spec.Size, e.Status.Caps, small).DeepCopy()
	e.Spec.Size = size
	return errors.Join(setAmount(&size.CPU, "cpu", s.cpu), setAmount(&size.Memory, "memory", s.memory), setAmount(&size.Storage, "storage", s.storage))
}

var amount = regexp.MustCompile(`^[0-9]{1,15}([.][0-9]{1,9})?([KMGTP]i|[mkMGTP])?$`)

func setAmount(q *resource.Quantity, flag, text string) (err error) {
	if text == "" {
		return nil
	}
	if !amount.MatchString(text) {
		return fmt.Errorf("--%s %q is not an amount: write CPU as 2 or 500m, and bytes as 512Mi or 4Gi", flag, text)
	}
	*q, err = resource.ParseQuantity(text)
	return err
}

func (s *settings) applyRuntime(r *steading.Runtime) error {
	r.Image, r.WorkingDir = cmp.Or(s.image, r.Image), cmp.Or(s.workingDir, r.WorkingDir)
	if len(s.command) > 0 {
		r.Command, r.Args = s.command, nil
	}
	if s.homePath != "" {
		ensure(&r.Home).Path = s.homePath
	}
	if s.homeSize == "" {
		return nil
	}
	return setAmount(ensure(&ensure(&r.Home).Size), "home-size", s.homeSize)
}

func (s *settings) applyPorts(r *steading.Runtime) error {
	seen := map[string]bool{}
	for _, text := range s.ports {
		name, number, named := strings.Cut(text, "=")
		if !named {
			name, number = "web", text
		}
		port, err := strconv.ParseUint(number, 10, 16)
		if err != nil || port == 0 || name == "" {
			return fmt.Errorf("--port %q is not a port: write a number from 1 to 65535, alone or as in api=8080", text)
		}
		if seen[name] {
			return fmt.Errorf("two ports are called %s: name each, as in --port api=%d", name, port)
		}
		seen[name] = true
		r.Ports = put(r.Ports, steading.Port{Name: name, Port: int32(port)}, func(p steading.Port) bool { return p.Name == name })
	}
	return nil
}

// readyAddress is a port, a path, or both.
var readyAddress = regexp.MustCompile(`^:?([0-9]*)(/\S*)?$`)

// applyReady takes for a command whatever is no address. A command that needs a shell gets one.
func (s *settings) applyReady(r *steading.Runtime) error {
	text := strings.TrimSpace(s.ready)
	switch address := readyAddress.FindStringSubmatch(text); {
	case text == "":
	case strings.HasPrefix(text, "http://"), strings.HasPrefix(text, "https://"):
		return fmt.Errorf("--ready %q is a URL: write its port and path, as in 8080/healthz", text)
	case address != nil:
		port, err := strconv.ParseUint(address[1], 10, 16)
		if (err != nil || port == 0) && (address[1] != "" || address[2] == "") {
			return fmt.Errorf("--ready %q is not a port: write a number from 1 to 65535", text)
		}
		if port == 0 && len(r.Ports) == 0 {
			return fmt.Errorf("--ready %q is a path without a port: add --port, or write 8080%s; for a program, write \"exec %s\"", text, text, text)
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

func (s *settings) applyVariables(r *steading.Runtime) error {
	fromFiles, err := readVariables(s.variableFiles)
	if err != nil {
		return err
	}
	for _, text := range append(fromFiles, s.variables...) {
		name, value, ok := strings.Cut(text, "=")
		if !ok || name == "" {
			return fmt.Errorf("--env %q is not a variable: write NAME=VALUE", text)
		}
		r.Env = put(r.Env, steading.Variable{Name: name, Value: value}, func(v steading.Variable) bool { return v.Name == name })
	}
	for _, text := range s.sources {
		kind, name, _ := strings.Cut(text, "/")
		from := steading.VariablesFrom{Kind: sourceKinds[strings.ToLower(kind)], Name: name}
		if from.Kind == "" || name == "" {
			return fmt.Errorf("--env-from %q is not a source: write secret/NAME or configmap/NAME", text)
		}
		r.EnvFrom = put(r.EnvFrom, from, func(v steading.VariablesFrom) bool { return v == from })
	}
	return nil
}

// put replaces the matching item of a list, or appends.
func put[T any](list []T, item T, matches func(T) bool) []T {
	if i := slices.IndexFunc(list, matches); i >= 0 {
		return slices.Replace(list, i, i+1, item)
	}
	return append(list, item)
}
