// Package datastores parses a chart's declaration of its data: where the data is, and how it is dumped and restored.
package datastores

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Annotation is the annotation in Chart.yaml that lists a chart's stores.
const Annotation = "steading.dev/stores"

// Command is the kind of a data store that declares its own dump and restore commands.
const Command = "command"

// Check is the kind under which an inventory lists the check command of a data store that uses the volume recipe. Such an entry has no data
// of its own.
const Check = "check"

// ImageVolumes is the kind under which a refresh names the VOLUMEs of a service's image in its Task. Those directories are on the home, but
// replacing them does not restore the home. An inventory has no entry of this kind.
const ImageVolumes = "image-volumes"

// FurtherReplica is the reason why a dump leaves out the volume of a replica other than the first.
const FurtherReplica = "FurtherReplica"

// SharedVolume is the reason why a backup has a database's files instead of its dump, if the database's volume also has other files.
const SharedVolume = "SharedVolume"

// Unfinished is the prefix of the value that is recorded on the home's PersistentVolumeClaim while a restore into a new environment is in
// progress.
const Unfinished = "unfinished:"

const (
	maxText   = 16 << 10
	maxStores = 16
)

var label = regexp.MustCompile(`^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$`)

// A Store declares one set of a component's data, such as a database or a volume. Helm charts and Environments use the same format for it.
type Store steading.Store

// Parse parses the text of the annotation, which is a YAML list.
func Parse(text string) ([]Store, error) {
	if len(text) > maxText {
		return nil, fmt.Errorf("%s has %d bytes, the limit is %d", Annotation, len(text), maxText)
	}
	var all []Store
	if err := yaml.UnmarshalStrict([]byte(text), &all); err != nil {
		return nil, fmt.Errorf("%s is not a list of stores: %w", Annotation, err)
	}
	if len(all) > maxStores {
		return nil, fmt.Errorf("%s has %d stores, the limit is %d", Annotation, len(all), maxStores)
	}
	for i, s := range all {
		if err := s.Validate(); err != nil {
			return nil, fmt.Errorf("%s: %w", Annotation, err)
		}
		if slices.ContainsFunc(all[:i], func(other Store) bool { return other.Name == s.Name }) {
			return nil, fmt.Errorf("%s: two stores are called %q", Annotation, s.Name)
		}
	}
	return all, nil
}

// Validate returns an error if a store is invalid.
func (s Store) Validate() error {
	if err := s.validate(); err != nil {
		return fmt.Errorf("store %q: %w", s.Name, err)
	}
	return nil
}

func (s Store) validate() error {
	t := TraitsOf(s.Recipe)
	switch {
	case !label.MatchString(s.Name):
		return errors.New("a name must consist of 1 to 63 lower-case letters, digits and inner hyphens")
	case s.Recipe == "" && (len(s.Dump) == 0 || len(s.Restore) == 0):
		return errors.New(`specify a recipe, or both of the commands "dump" and "restore"`)
	case s.Recipe != "" && !slices.Contains(recipes(), s.Recipe):
		return fmt.Errorf("there is no recipe %q: use one of %s", s.Recipe, strings.Join(recipes(), ", "))
	case s.Recipe != "" && len(s.Dump)+len(s.Restore) > 0:
		return errors.New(`specify either a recipe or the commands "dump" and "restore", but not both`)
	case s.Recipe != "" && s.Down && s.Recipe != Volume:
		return fmt.Errorf(`recipe %s needs a running server: remove the field "down"`, s.Recipe)
	}
	for _, name := range t.Required {
		if s.Options[name] == "" {
			return fmt.Errorf("recipe %s needs the option %q", s.Recipe, name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(s.Options)) {
		if !slices.Contains(t.Options, name) {
			return fmt.Errorf("there is no option %q: %s takes %q", name, s.Kind(), t.Options)
		}
	}
	if mode := s.Options["errors"]; mode != "" && mode != "stop" && mode != "skip" {
		return fmt.Errorf(`the option "errors" must be "stop" or "skip", not %q`, mode)
	}
	for _, pattern := range s.List("exclude") {
		if _, err := path.Match(pattern, ""); err != nil {
			return fmt.Errorf("cannot exclude %q: %w", pattern, err)
		}
	}
	return s.validateBucket()
}

// Kind returns the recipe, or [Command].
func (s Store) Kind() string {
	if s.Recipe == "" {
		return Command
	}
	return s.Recipe
}

// Mounts reports whether the store is read from its volumes while its workload is down. Otherwise it is read from its server.
func (s Store) Mounts() bool { return s.Down || s.Recipe == Volume }

// For returns the store with a release's name in place of {release}.
func (s Store) For(release string) Store {
	s.Workload = strings.ReplaceAll(s.Workload, "{release}", release)
	s.Service = strings.ReplaceAll(s.Service, "{release}", release)
	return s
}

// List returns the comma-separated items of an option.
func (s Store) List(option string) []string {
	var items []string
	for item := range strings.SplitSeq(s.Options[option], ",") {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return items
}
