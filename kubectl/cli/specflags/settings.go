// Package specflags turns the flags that describe an environment into its spec. The commands create, plan, up and mcp share them.
package specflags

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Settings holds the values of the flags that describe an environment. An empty field changes nothing. The API server validates the
// resulting spec.
type Settings struct {
	Image, Version, Context, Class    string
	CPU, Memory, Storage              string
	HomeSize, HomePath, WorkingDir    string
	Repository, Ref, RepositorySecret string
	Ready, Access                     string
	StopAfterIdle, ExpireAfter        string
	Ports, Variables, Sources         []string
	VariableFiles, Hours, Allowed     []string
	Command                           []string
	Docker, Isolated, Unexposed       bool
	// Hosts are the entries to add to the allowlist, and EgressMode is its mode.
	Hosts      []string
	EgressMode string
	// NotIsolated is true if --isolated=false was given explicitly.
	NotIsolated bool
	// ReplacesNetwork makes the flags state all allowed hosts and networks, instead of adding to the earlier ones.
	ReplacesNetwork bool
	// Inherited is the network of the environment whose data is copied, and Tenant has the Tenant's rules. Both may be nil.
	Inherited *steading.Network
	Tenant    *steading.TenantNetwork
	// Public and Routes are nil if their flags are not given. An empty list removes the routes that the same flag set in earlier commands.
	Public, Routes []string
	PublicWake     bool
	// Wake is nil if --wake is not given. That differs from false, because a tenant may enable waking by default.
	Wake *bool
}

// NamesImage reports whether the settings specify an image or a version to run.
func (s *Settings) NamesImage() bool { return s.Image+s.Version != "" }

// NamesSize reports whether the settings specify CPU, memory or storage.
func (s *Settings) NamesSize() bool { return s.CPU+s.Memory+s.Storage != "" }

// Apply sets the fields that the flags specify, and leaves the others unchanged.
func (s *Settings) Apply(e *steading.Environment) error {
	spec := &e.Spec
	spec.Version = cmp.Or(s.Version, spec.Version)
	spec.Class = cmp.Or(s.Class, spec.Class)
	spec.Expose.Wake = cmp.Or(s.Wake, spec.Expose.Wake)
	spec.StopAfterIdle = cmp.Or(steading.Period(s.StopAfterIdle), spec.StopAfterIdle)
	spec.ExpireAfter = cmp.Or(steading.Period(s.ExpireAfter), spec.ExpireAfter)
	spec.Docker.Enabled = spec.Docker.Enabled || s.Docker
	if s.Context != "" {
		spec.ContextRef = &steading.ContextReference{Name: s.Context}
	}
	if s.Access != "" {
		spec.Expose.Access = steading.Access(s.Access)
		delete(e.Annotations, names.AnnotationDefaultAccess)
	}
	if s.Unexposed {
		spec.Expose.Enabled = new(false)
	}
	runtime := cmp.Or(spec.Runtime, &steading.Runtime{})
	err := errors.Join(s.applyRuntime(runtime), s.applyPorts(runtime), s.applyVariables(runtime), s.applyReady(runtime))
	if !reflect.ValueOf(*runtime).IsZero() {
		spec.Runtime = runtime
	}
	return errors.Join(err, s.applyRepository(spec), s.applyNetwork(spec), s.applyHours(spec), s.applyRoutes(spec), s.applySize(e))
}

func (s *Settings) applyRepository(spec *steading.EnvironmentSpec) error {
	if s.Repository+s.Ref+s.RepositorySecret == "" {
		return nil
	}
	r := ensure(&spec.Repository)
	if s.RepositorySecret != "" {
		r.SecretRef = &steading.LocalSecretReference{Name: strings.TrimPrefix(s.RepositorySecret, "secret/")}
	}
	r.URL = cmp.Or(s.Repository, r.URL)
	r.Ref = cmp.Or(s.Ref, r.Ref)
	switch {
	case r.URL != "":
		return nil
	case s.Ref != "":
		return errors.New("--ref needs --repository")
	default:
		return errors.New("--repository-secret needs --repository")
	}
}

func (s *Settings) applyHours(spec *steading.EnvironmentSpec) error {
	if len(s.Hours) > 0 {
		spec.Hours = nil
	}
	for _, text := range s.Hours {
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

// applySize applies the size flags and fills in the missing amounts, since the API requires all three amounts or none.
func (s *Settings) applySize(e *steading.Environment) error {
	if !s.NamesSize() {
		return nil
	}
	small := steading.MustResources("1", "1Gi", "5Gi")
	if e.Spec.Runtime == nil {
		small = steading.MustResources("4", "16Gi", "5Gi") // Larger, to fit the fixed limits of the default runtime.
	}
	size := cmp.Or(e.Spec.Size, e.Status.Caps, small).DeepCopy()
	e.Spec.Size = size
	return errors.Join(setAmount(&size.CPU, "cpu", s.CPU), setAmount(&size.Memory, "memory", s.Memory), setAmount(&size.Storage, "storage", s.Storage))
}

var amount = regexp.MustCompile(`^[0-9]{1,15}([.][0-9]{1,9})?([KMGTP]i|[mkMGTP])?$`)

func setAmount(q *resource.Quantity, flag, text string) (err error) {
	if text == "" {
		return nil
	}
	if !amount.MatchString(text) {
		return fmt.Errorf("--%s %q is not a valid quantity: write CPU as 2 or 500m, and bytes as 512Mi or 4Gi", flag, text)
	}
	*q, err = resource.ParseQuantity(text)
	return err
}

// put replaces the first item of list for which matches is true. If there is none, it appends item.
func put[T any](list []T, item T, matches func(T) bool) []T {
	if i := slices.IndexFunc(list, matches); i >= 0 {
		return slices.Replace(list, i, i+1, item)
	}
	return append(list, item)
}
