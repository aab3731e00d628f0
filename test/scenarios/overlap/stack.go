package overlap

import (
	_ "embed"
	"fmt"
	"os"
	"slices"
	"strconv"

	"sigs.k8s.io/yaml"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/scenarios/overlap/recorder"
)

//go:embed stack.yaml
var stackTemplate string

// A stack holds the parts of the claim that a script changes.
type stack struct {
	state                   steading.EnvironmentState
	version, journalVersion int
	// crashing is the service that exits at startup, if any.
	crashing recorder.Role
	// volumes lists the application's optional volumes in alphabetical order.
	volumes []string
	// small selects smallSize instead of the size in the template.
	small bool
}

// smallSize still fits the services' limits. Without a stop, a rollback must nevertheless keep the size that it returns to.
var smallSize = steading.MustResources("3500m", "2560Mi", "15Gi")

// edit applies a step that changes the claim.
func (s *stack) edit(step Step) {
	switch {
	case step.verb == stop:
		s.state = steading.StateStopped
	case step.verb == start:
		s.state = steading.StateRunning
	case step.verb == addVolume:
		s.volumes = append(s.volumes, step.argument)
		slices.Sort(s.volumes)
		s.volumes = slices.Compact(s.volumes)
	case step.verb == removeVolume:
		s.volumes = slices.DeleteFunc(s.volumes, func(name string) bool { return name == step.argument })
	case step.verb == resize:
		s.small = step.argument == "small"
	case step.verb == crash:
		s.version++
		s.crashing = recorder.Role(step.argument)
	case recorder.Role(step.argument) == recorder.Journal:
		s.journalVersion++
	default:
		s.version++
		s.crashing = ""
	}
}

func (s *stack) spec(image string) (steading.EnvironmentSpec, error) {
	variables := map[string]string{
		"IMAGE": image, "VERSION": strconv.Itoa(s.version), "JOURNAL_VERSION": strconv.Itoa(s.journalVersion), "CRASH": string(s.crashing),
	}
	spec := steading.EnvironmentSpec{State: s.state}
	if err := yaml.UnmarshalStrict([]byte(os.Expand(stackTemplate, func(name string) string { return variables[name] })), &spec); err != nil {
		return spec, err
	}
	if s.small {
		spec.Size = smallSize.DeepCopy()
	}
	app := &spec.Services[0]
	for _, name := range s.volumes {
		spec.Volumes = append(spec.Volumes, steading.Volume{Name: name})
		app.Mounts = append(app.Mounts, steading.Mount{Volume: name, Path: recorder.VolumesDir + name})
	}
	return spec, nil
}

// matches returns an error unless the report comes from this version of the stack.
func (s *stack) matches(report recorder.Report) error {
	const format = "version %v (migrated: %t) with journal %v and volumes %v"
	got := fmt.Sprintf(format, report.Version, report.Migrated, report.JournalVersion, report.Volumes)
	if want := fmt.Sprintf(format, s.version, true, s.journalVersion, s.volumes); got != want {
		return fmt.Errorf("%s is running, want %s", got, want)
	}
	return nil
}

// removeCrash makes a crashing spec work, and reports whether it was crashing.
func removeCrash(spec *steading.EnvironmentSpec) (found bool) {
	for _, service := range spec.Services {
		for i, variable := range service.Env {
			if variable.Name == "CRASH" && variable.Value != "" {
				service.Env[i].Value = ""
				found = true
			}
		}
	}
	return found
}
