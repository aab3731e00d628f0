package up

import (
	"maps"
	"slices"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/generatedsecrets"
	"github.com/steading-dev/steading/internal/variablegroup"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// rotationGuide is the page of the manual with the steps for changing a password.
const rotationGuide = "docs/use/secrets.md#rotate-a-password"

// A setting is the value of a variable, of a file or of the command of a container.
type setting struct {
	text string
	// inSecret is true if the value is in a Secret. text is then empty if the Secret is unreadable.
	inSecret bool
}

// settingsOf returns a container's settings, by a key that is the same in each version of the container. secret is the data of the Secret
// that up writes, or nil.
func settingsOf(c steading.Container, secret map[string][]byte) map[string]setting {
	read := func(text string, from *steading.KeyReference) setting {
		if from != nil {
			return setting{text: string(secret[from.Key]), inSecret: true}
		}
		return setting{text: text}
	}
	all := map[string]setting{}
	if command := slices.Concat(c.Command, c.Args); len(command) > 0 {
		all["command"] = setting{text: strings.Join(command, " ")}
	}
	env, grouped := variablegroup.Expand(c.Env, func(from steading.KeyReference) []byte { return secret[from.Key] })
	for _, v := range env {
		all["variable "+v.Name] = read(v.Value, v.From)
	}
	for name, value := range grouped {
		all["variable "+name] = setting{text: string(value), inSecret: true}
	}
	for _, f := range c.Files {
		all["file "+f.Path] = read(f.Content, f.From)
	}
	return all
}

// secretUseOf returns the generated and supplied secrets in the values that a translated container gets from Secrets.
func (pl *planner) secretUseOf(c steading.Container, stack *compose.Stack) compose.SecretUse {
	var values []string
	for _, s := range settingsOf(c, stack.Secret) {
		if s.inSecret {
			values = append(values, s.text)
		}
	}
	if c.IsRuntime() {
		for _, value := range stack.RuntimeSecret {
			values = append(values, string(value))
		}
	}
	use := compose.SecretUse{Generated: generatedsecrets.In(values...)}
	if pl.project.Compose == nil {
		return use
	}
	for variable, supplied := range pl.project.Compose.SuppliedSecrets() {
		if slices.ContainsFunc(values, func(value string) bool { return strings.Contains(value, supplied) }) {
			use.Supplied = append(use.Supplied, variable)
		}
	}
	slices.Sort(use.Supplied)
	return use
}

// recordSecretUse adds the use of secrets to the source record of each container that this up writes.
func (pl *planner) recordSecretUse(p *deployPlan) {
	if pl.project.Compose == nil || !pl.recordsSecretUse {
		return
	}
	before, all := sourcesOf(p.stored), sourcesOf(p.claim)
	for _, c := range p.claim.Spec.Containers() {
		record, exists := all[c.Name]
		record.SecretUse = before[c.Name].SecretUse
		if p.selection.has(c.Name) {
			record.SecretUse = pl.secretUseOf(c, p.stack)
		}
		if exists || len(record.Supplied)+len(record.Generated) > 0 {
			all[c.Name] = record
		}
	}
	if len(all) > 0 {
		setSources(p.claim, all)
	}
}

// noteSwitchedSecrets warns about each secret of an existing environment that switches between a generated and another value. Existing
// data may depend on the previous value: a database reads its password only when it initializes its volume.
func (pl *planner) noteSwitchedSecrets(p *deployPlan) {
	if p.stored.UID == "" {
		return
	}
	s := pl.switchedSecrets(p)
	for _, variable := range slices.Sorted(maps.Keys(s.toSupplied)) {
		source := pl.project.Compose.SourceOf(variable)
		p.notes.addf("Warning: %s is set in %s, and replaces the generated value that this environment uses. To keep the generated value, remove the variable from %[2]s.",
			variable, source)
	}
	for _, variable := range slices.Sorted(maps.Keys(s.toGenerated)) {
		p.notes.addf("Warning: %s is not set in .env or the shell, so a generated value replaces the value that this environment uses. "+
			"To keep the current value, set the variable to that value.", variable)
	}
	if len(s.edited) > 0 {
		p.notes.addf("Warning: this change replaces a secret of %s.", abbreviateList(slices.Sorted(maps.Keys(s.edited))))
	}
	p.switchesSecrets = len(s.toSupplied)+len(s.toGenerated) > 0
	if p.switchesSecrets || len(s.edited) > 0 {
		p.notes.addf("Existing data, such as a database, may still need the previous value. To change a password safely, see %s", rotationGuide)
	}
}

// secretSwitches holds the sets of variables that switch to a supplied or to a generated value, and the set of containers in which an edit
// of the project replaces a secret.
type secretSwitches struct {
	toSupplied, toGenerated, edited map[string]bool
}

func (pl *planner) switchedSecrets(p *deployPlan) secretSwitches {
	s := secretSwitches{toSupplied: map[string]bool{}, toGenerated: map[string]bool{}, edited: map[string]bool{}}
	inUse, records := compose.SecretUseOf(p.stored), sourcesOf(p.stored)
	for _, c := range p.stored.Spec.Containers() { // The claim may have no records.
		inUse.Generated = append(inUse.Generated, generatedIn(settingsOf(c, pl.storedSecret))...)
	}
	selected := slices.DeleteFunc(p.claim.Spec.Containers(), func(c steading.Container) bool { return !p.selection.has(c.Name) })
	for _, c := range selected {
		was, now := records[c.Name].SecretUse, pl.secretUseOf(c, p.stack)
		for _, variable := range now.Supplied {
			if slices.Contains(inUse.Generated, variable) && !slices.Contains(was.Supplied, variable) {
				s.toSupplied[variable] = true
			}
		}
		unchanged := slices.Concat(was.Generated, generatedsecrets.InFields(containerOf(p.stored, c.Name)))
		for _, variable := range slices.Concat(now.Generated, generatedsecrets.InFields(c)) {
			if slices.Contains(inUse.Supplied, variable) && !slices.Contains(unchanged, variable) {
				s.toGenerated[variable] = true
			}
		}
	}
	for _, c := range selected {
		stored := settingsOf(containerOf(p.stored, c.Name), pl.storedSecret)
		for key, now := range settingsOf(c, p.stack.Secret) {
			if was, existed := stored[key]; existed {
				s.compare(c.Name, was, now, inUse.Generated)
			}
		}
	}
	return s
}

// compare adds the switches in one setting that the records do not show. inUse lists the environment's generated secrets. A switch to such
// a secret is the last step of a rotation, and needs no warning.
func (s secretSwitches) compare(container string, was, now setting, inUse []string) {
	before, after := generatedsecrets.In(was.text), generatedsecrets.In(now.text)
	added := slices.DeleteFunc(slices.Clone(after), func(variable string) bool { return slices.Contains(inUse, variable) })
	reported := func(variable string) bool { return s.toSupplied[variable] || s.toGenerated[variable] }
	switch {
	case slices.ContainsFunc(slices.Concat(before, after), reported):
	case was.inSecret && was.text == "" && now.inSecret: // The stored value is unreadable, and may be the same.
	case was.inSecret && len(before) == 0:
		for _, variable := range added {
			s.toGenerated[variable] = true
		}
	case len(added) > 0, len(before) > 0 && len(after) == 0:
		s.edited[container] = true
	}
}

func generatedIn(settings map[string]setting) (variables []string) {
	for _, s := range settings {
		variables = append(variables, generatedsecrets.In(s.text)...)
	}
	return variables
}
