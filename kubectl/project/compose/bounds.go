package compose

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/template"
	"go.yaml.in/yaml/v4"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// These bounds are far above what a working project needs. Beyond them, compose-go takes minutes or exhausts the memory.
const (
	// maxDefinedServices includes the services that a profile disables.
	maxDefinedServices = 4 * steading.MaxServices
	maxNesting         = 64
	maxEntries         = 4096
	maxExtends         = 32
	// maxInterpolated is how many bytes the variables may insert into the compose files in total.
	maxInterpolated = 16 << 20
)

// checkFiles returns an error if a compose file exceeds a bound, or a file below its directory that it names with include or extends.
func checkFiles(paths []string) error {
	if len(paths) == 0 {
		return ErrNoFile
	}
	paths = slices.Clone(paths)
	for i := 0; i < len(paths) && i < maxDefinedServices; i++ { // The limit ends a cycle through a symlink.
		path := paths[i]
		if info, err := os.Stat(path); err == nil && info.Size() > maxComposeFile { //nolint:gosec,nolintlint // The user's own file.
			return fmt.Errorf("%s is larger than %d MiB: specify a compose file with -f", path, maxComposeFile>>20)
		}
		named, err := checkShape(readRegular(path))
		if err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
		for _, name := range named {
			if file := filepath.Join(filepath.Dir(path), name); filepath.IsLocal(name) && !slices.Contains(paths, file) {
				paths = append(paths, file)
			}
		}
	}
	return nil
}

// checkShape returns an error if a compose file exceeds a bound, and otherwise the files that it names. It ignores invalid YAML, which the
// loader reports.
func checkShape(text []byte) (named []string, _ error) {
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	for document := new(yaml.Node); decoder.Decode(document) == nil && len(document.Content) > 0; document = new(yaml.Node) {
		services := entryOf(document.Content[0], "services")
		if err := checkServiceCount(len(services.Content) / 2); err != nil {
			return nil, err
		}
		if err := cmp.Or(checkNode(document, 0), checkExtends(services)); err != nil {
			return nil, err
		}
		for _, service := range services.Content {
			named = append(named, entryOf(entryOf(service, "extends"), "file").Value)
		}
		for _, include := range entryOf(document.Content[0], "include").Content {
			path := entryOf(include, "path")
			named = append(named, include.Value, path.Value)
			for _, file := range path.Content {
				named = append(named, file.Value)
			}
		}
	}
	return named, nil
}

func checkServiceCount(defined int) error {
	if defined > maxDefinedServices {
		return fmt.Errorf("there are %d services, but a project may define at most %d, and an environment may have at most %d: split the project",
			defined, maxDefinedServices, steading.MaxServices)
	}
	return nil
}

// checkNode does not follow aliases, whose expansion compose-go bounds.
func checkNode(n *yaml.Node, depth int) error {
	entries := len(n.Content)
	if n.Kind == yaml.MappingNode {
		entries /= 2
	}
	if depth > maxNesting {
		return fmt.Errorf("line %d is nested more than %d levels deep: remove the nesting", n.Line, maxNesting)
	}
	if entries > maxEntries {
		return fmt.Errorf("the list or mapping in line %d has %d entries, but the maximum is %d: remove some", n.Line, entries, maxEntries)
	}
	for _, child := range n.Content {
		if err := checkNode(child, depth+1); err != nil {
			return err
		}
	}
	return nil
}

// checkExtends bounds the chains of extends within one file. It ignores a cycle, which the loader reports.
func checkExtends(services *yaml.Node) error {
	for i := 0; i < len(services.Content); i += 2 {
		name, seen := services.Content[i].Value, map[string]bool{}
		for at := name; at != "" && !seen[at]; {
			seen[at] = true
			switch extends := entryOf(entryOf(services, at), "extends"); {
			case len(seen) > maxExtends+1:
				return fmt.Errorf("service %s extends a chain of more than %d services: shorten the chain", name, maxExtends)
			case entryOf(extends, "file").Value != "":
				at = ""
			case extends.Kind == yaml.MappingNode:
				at = entryOf(extends, "service").Value
			default:
				at = extends.Value
			}
		}
	}
	return nil
}

// entryOf returns the value of a key in a mapping, or an empty node.
func entryOf(mapping *yaml.Node, key string) *yaml.Node {
	for i := 0; mapping.Kind == yaml.MappingNode && i+1 < len(mapping.Content); i += 2 {
		if mapping.Content[i].Value == key {
			return mapping.Content[i+1]
		}
	}
	return &yaml.Node{}
}

// boundInterpolation limits the size of the interpolated values. It must be the last option that changes the substitution.
func boundInterpolation(options *loader.Options) {
	if options.Interpolate == nil {
		return
	}
	substitute, left := options.Interpolate.Substitute, maxInterpolated
	options.Interpolate.Substitute = func(text string, scope template.Mapping) (string, error) {
		substituting := true // [origins] keeps the scope, and calls it later.
		result, err := substitute(text, func(name string) (string, bool) {
			value, isSet := scope(name)
			if substituting {
				left -= len(value)
			}
			if left < 0 {
				return "", true
			}
			return value, isSet
		})
		substituting = false
		if left < 0 {
			return "", fmt.Errorf("the variables expand to more than %d MiB in total: pass large values as files", maxInterpolated>>20)
		}
		return result, err
	}
}
