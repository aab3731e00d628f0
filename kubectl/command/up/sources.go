package up

import (
	"encoding/json"
	"maps"
	"path/filepath"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// A source records which files and options up used for a service.
type source struct {
	// Files are the compose files, relative to the project's folder.
	Files []string `json:"files,omitempty"`
	// ImageGiven is true if --image has replaced the service's image.
	ImageGiven bool `json:"imageGiven,omitempty"`
	// BaseImage is the image to which up has added the service's bind mounts as a layer.
	BaseImage string `json:"baseImage,omitempty"`
	// NoDump is true once up has explained why the service's database gets no recipe. Manifests do not contain it.
	NoDump bool `json:"noDump,omitempty"`
	// Plugin is the version of the plugin that last deployed a change of the environment. Manifests do not contain it.
	Plugin string `json:"plugin,omitempty"`

	compose.SecretUse
}

// sourcesOf returns the source record of each service, keyed by the service's name in the claim. A claim may have no
// records.
func sourcesOf(e *steading.Environment) map[string]source {
	var all map[string]source
	if json.Unmarshal([]byte(e.Annotations[names.AnnotationComposeSources]), &all) != nil || all == nil {
		return map[string]source{}
	}
	return all
}

// recordSources records the source of each service that this up writes.
func (pl *planner) recordSources(p *deployPlan) {
	e, stack := p.claim, p.stack
	if pl.project.Compose == nil || !pl.recordsSources {
		return
	}
	before, all := sourcesOf(e), map[string]source{}
	for _, s := range e.Spec.Services {
		all[s.Name] = before[s.Name]
	}
	for written, name := range stack.Names {
		if _, exists := all[name]; exists && p.selection.has(name) {
			record := source{
				Files: filesOf(pl.project), ImageGiven: pl.isImageGiven(written), BaseImage: baseImageOf(pl.project, written),
				NoDump: stack.Dumps[name].Obstacle != "", Plugin: before[name].Plugin,
			}
			if p.deploysCurrentChart() {
				record.Plugin = pl.plugin
			}
			all[name] = record
		}
	}
	setSources(e, all)
	recordVolumeNames(e, stack)
}

func setSources(e *steading.Environment, all map[string]source) {
	text, _ := json.Marshal(all) //nolint:errchkjson // The records contain only strings and booleans.
	e.Annotations[names.AnnotationComposeSources] = string(text)
}

// editSources changes all records of a claim.
func editSources(e *steading.Environment, edit func(*source)) {
	all := sourcesOf(e)
	for name, record := range all {
		edit(&record)
		all[name] = record
	}
	setSources(e, all)
}

// volumeNamesOf returns the recorded name of each volume of the compose file, by its key.
func volumeNamesOf(e *steading.Environment) map[string]string {
	var all map[string]string
	if json.Unmarshal([]byte(e.Annotations[names.AnnotationComposeVolumes]), &all) != nil || all == nil {
		return map[string]string{}
	}
	return all
}

// recordVolumeNames adds the stack's volumes to the record. It keeps the other entries, because an unmounted volume keeps its data.
func recordVolumeNames(e *steading.Environment, stack *compose.Stack) {
	all := volumeNamesOf(e)
	maps.Copy(all, stack.VolumeNames)
	if len(all) == 0 {
		return
	}
	text, _ := json.Marshal(all) //nolint:errchkjson // The record contains only strings.
	e.Annotations[names.AnnotationComposeVolumes] = string(text)
}

// baseImageOf returns the image of a service that has no build, if its bind mounts become a layer of that image. Otherwise it returns "".
func baseImageOf(p *project.Project, service string) string {
	for _, b := range p.Compose.Builds() {
		if b.Service == service && b.Config == nil {
			return b.Image
		}
	}
	return ""
}

func filesOf(p *project.Project) (all []string) {
	for _, file := range p.Compose.ComposeFiles {
		if relative, err := filepath.Rel(p.Folder, file); err == nil {
			all = append(all, filepath.ToSlash(relative))
		}
	}
	return all
}

func containerIn(stack *compose.Stack, name string) steading.Container {
	return containerOf(&steading.Environment{Spec: stack.Spec}, name)
}
