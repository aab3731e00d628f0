package compose

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/generatedsecrets"
)

// SecretUse lists the variables of generated secrets that a container or an environment uses. up records it for each container in
// [names.AnnotationComposeSources], because the claim does not show the values in its Secrets.
type SecretUse struct {
	// Supplied lists the variables whose value comes from the shell or an env file.
	Supplied []string `json:"suppliedSecrets,omitempty"`
	// Generated lists the variables whose value the platform generates. The record omits those that the claim shows.
	Generated []string `json:"generatedSecrets,omitempty"`
}

// SecretUseOf returns the variables that a claim refers to, together with those in the records of all its containers.
func SecretUseOf(e *steading.Environment) SecretUse {
	var records map[string]SecretUse
	_ = json.Unmarshal([]byte(e.Annotations[names.AnnotationComposeSources]), &records) // A claim may have no records.
	all := SecretUse{Generated: generatedsecrets.InFields(e.Spec)}
	for _, use := range records {
		all.Supplied = append(all.Supplied, use.Supplied...)
		all.Generated = append(all.Generated, use.Generated...)
	}
	return all
}

// SuppliedSecrets returns the values that replace generated secrets, by variable.
func (p *Project) SuppliedSecrets() map[string]string {
	supplied := maps.Clone(p.origins.supplied)
	for name, value := range p.Environment {
		if value != "" && generatedsecrets.IsVariable(name) {
			supplied[name] = value
		}
	}
	return supplied
}

// SourceOf returns where a variable of [Project.SuppliedSecrets] is set, for a message.
func (p *Project) SourceOf(variable string) string {
	if os.Getenv(variable) != "" {
		return "the shell"
	}
	if p.Environment[variable] == "" {
		return "the env file of an included project"
	}
	files := slices.Clone(p.envFiles)
	for i, file := range files {
		files[i] = filepath.Base(file)
	}
	return strings.Join(slices.Compact(files), " or ")
}
