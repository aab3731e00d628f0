package compose

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A GitSplit holds the data of a stack, divided into the part that may be committed and the part that may not.
type GitSplit struct {
	// ConfigMaps holds the committed data, by the name of its ConfigMap. Each service has its own ConfigMap, because the platform restarts
	// all containers that refer to a replaced object.
	ConfigMaps map[string]map[string][]byte
	// Inputs is the record for the next [Source.ForGit].
	Inputs SecretInputs

	// secret holds the other data, with placeholders.
	secret map[string][]byte
	view   *gitView
}

// SplitForGit moves a stack's committed data from its Secret to ConfigMaps, and changes the references in spec accordingly. spec must contain
// the stack's services, and p must have been loaded with [Source.ForGit].
func (p *Project) SplitForGit(stack *Stack, spec *steading.EnvironmentSpec) (*GitSplit, error) {
	if err := p.git.checkMounts(p); err != nil {
		return nil, err
	}
	text, _ := json.Marshal(spec) //nolint:errchkjson // An API type always encodes as JSON.
	if missing := p.git.namesIn(string(text)); len(missing) > 0 {
		return nil, fmt.Errorf("the claim needs the value of %s as plain text, such as in an image or a port: set the variable", strings.Join(missing, ", "))
	}
	split := &GitSplit{ConfigMaps: map[string]map[string][]byte{}, Inputs: p.git.record(stack.Secret), secret: map[string][]byte{}, view: p.git}
	for _, s := range spec.Services {
		committed := map[string][]byte{}
		var moved []*steading.KeyReference
		for _, use := range p.usesOf(s, stack) {
			value := stack.Secret[use.from.Key]
			use.from.Key = use.key
			if use.isCommitted && !placeholders.Match(value) {
				committed[use.key] = value
				moved = append(moved, use.from)
			} else {
				split.secret[use.key] = value
			}
		}
		name := configMapName(stack.environment, s.Name, committed)
		for _, reference := range moved {
			reference.VariablesFrom = steading.VariablesFrom{Kind: "ConfigMap", Name: name}
			split.ConfigMaps[name] = committed
		}
	}
	return split, nil
}

// A use is a service's reference to a key of the stack's Secret.
type use struct {
	from *steading.KeyReference
	// key is the key in a manifest, which users can derive from the compose file.
	key string
	// isCommitted is true if the value may be committed, provided that it contains no placeholder.
	isCommitted bool
}

var (
	// hookVariable matches the variables that carry a hook's environment. Their names do not show whether a value looks like a secret.
	hookVariable = regexp.MustCompile(`^COMPOSE_(POST_START|PRE_STOP)_\d+_ENV_\d+$`)
	notInKey     = regexp.MustCompile(`[^-._A-Za-z0-9]|\.{2,}`)
)

func (p *Project) usesOf(s steading.Service, stack *Stack) (all []use) {
	for _, v := range s.Env {
		if v.From != nil {
			isSecret := looksSecret(v.Name, string(stack.Secret[v.From.Key])) || hookVariable.MatchString(v.Name)
			if i := slices.IndexFunc(all, func(other use) bool { return other.key == v.From.Key }); i >= 0 { // The recipe's password shares a key.
				isSecret = !all[i].isCommitted
			}
			all = append(all, use{from: v.From, key: v.From.Key, isCommitted: !isSecret})
		}
	}
	for _, f := range s.Files {
		if f.From == nil {
			continue
		}
		key := "file." + s.Name + "." + notInKey.ReplaceAllString(strings.TrimPrefix(f.Path, names.InitialFiles)[1:], "_")
		if len(validation.IsConfigMapKey(key)) > 0 || slices.ContainsFunc(all, func(other use) bool { return other.key == key }) {
			key = f.From.Key
		}
		all = append(all, use{from: f.From, key: key, isCommitted: p.git.committedFiles[f.From.Key] || p.isInlineConfig(f.From.Key)})
	}
	return all
}

// isInlineConfig reports whether a Secret key holds a config that is not a file.
func (p *Project) isInlineConfig(key string) bool {
	return slices.ContainsFunc(p.ConfigNames(), func(name string) bool { return key == names.ComposeFileKey("configs:"+name) })
}

// configMapName returns the name of a service's ConfigMap. The name ends in a digest of the data, so that new data changes the claim.
func configMapName(environment, service string, data map[string][]byte) string {
	text, _ := json.Marshal(data) //nolint:errchkjson // The keys are strings, and the values are bytes.
	return fmt.Sprintf("%s.%s-%.5x", names.ComposeSecret(environment), service, sha256.Sum256(text))
}

// SecretKeys returns the sorted keys that the stack's Secret must have.
func (s *GitSplit) SecretKeys() []string { return slices.Sorted(maps.Keys(s.secret)) }

// Absent returns the sorted names of the variables and files that the Secret needs, and that this computer does not have.
func (s *GitSplit) Absent() []string {
	var all strings.Builder
	for _, value := range s.secret {
		all.WriteString(s.view.reveal(string(value)))
	}
	return s.view.namesIn(all.String())
}

// Secret returns the data of the stack's Secret. It fails if an input is absent.
func (s *GitSplit) Secret() (map[string][]byte, error) {
	if absent := s.Absent(); len(absent) > 0 {
		return nil, fmt.Errorf("the Secret needs %s, which this computer does not have: set the variables, and create the files", strings.Join(absent, ", "))
	}
	data := map[string][]byte{}
	for key, value := range s.secret {
		data[key] = []byte(s.view.reveal(string(value)))
	}
	return data, nil
}
