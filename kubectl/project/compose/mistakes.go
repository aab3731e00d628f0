package compose

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"go.yaml.in/yaml/v2"

	"github.com/steading-dev/steading/internal/textfile"
)

// explain rewords compose-go's errors for the two most common mistakes: a misspelled key, and invalid YAML. For invalid YAML it adds the
// file name, which compose-go omits.
func explain(err error, files []string) error {
	if place, ok := strings.CutSuffix(err.Error(), " false schema"); ok {
		place = strings.TrimPrefix(place, "validating ")
		file, _, _ := strings.Cut(place, ": ")
		return textfile.Explain(fmt.Errorf("%s is not a valid compose file key: check its spelling and its indentation", place), readRegular(file))
	}
	if err.Error() == "project name must not be empty" { // compose-go has removed all other characters.
		return fmt.Errorf("%w: set the top-level key \"name\" to a name with ASCII letters or digits", err)
	}
	if strings.HasPrefix(err.Error(), "yaml: ") {
		for _, file := range files {
			if text := readRegular(file); yaml.Unmarshal(text, new(any)) != nil {
				return textfile.ExplainYAML(fmt.Errorf("%s: %w", file, err), text)
			}
		}
	}
	for _, file := range files { // A no-break space can also give valid YAML with the wrong structure.
		if strings.HasPrefix(err.Error(), "validating "+file) {
			return textfile.Explain(err, readRegular(file))
		}
	}
	return err
}

// withUnsetVariables adds the variables that are not set to an error of the loader, which reports only the resulting empty value.
func (p *Project) withUnsetVariables(err error) error {
	unset := p.UnsetVariables()
	if len(unset) == 0 {
		return err
	}
	return fmt.Errorf("%w\nThese variables are not set, and were replaced with an empty string: %s. Set them in .env or in the shell", err, strings.Join(unset, ", "))
}

// readRegular returns the text of a file, or nil if it cannot be read. It does not read a pipe, which the loader could not read again.
func readRegular(file string) []byte {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	text, _ := textfile.Read(file) // The loader reports the error.
	return text
}

// unusedProfiles returns warnings about enabled profiles that no service has. Docker accepts these silently.
func (p *Project) unusedProfiles() (warnings []string) {
	known := p.AllServices().GetProfiles()
	slices.Sort(known)
	for _, name := range p.Profiles {
		if name != "" && name != "*" && !slices.Contains(known, name) {
			warning := fmt.Sprintf("No service has the profile %q.", name)
			if len(known) > 0 {
				warning += " The compose files define " + strings.Join(known, ", ") + "."
			}
			warnings = append(warnings, warning)
		}
	}
	return warnings
}
