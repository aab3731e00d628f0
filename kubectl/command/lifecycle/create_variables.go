package lifecycle

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/shellword"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// wordVariablePrefix starts the name of each variable that carries a word of the command.
const wordVariablePrefix = "COMMAND_WORD_"

// storeVariables puts the variables of --env-file, and the passwords in --env and in the command, into a Secret, and makes the runtime refer
// to it. They must stay out of the claim, which every viewer of the tenant can read.
func (o *Create) storeVariables(ctx context.Context, e *steading.Environment) error {
	variables, err := o.Settings.FileVariables()
	if err != nil {
		return err
	}
	passwords := o.takePasswords(ctx, e)
	if len(variables)+len(passwords) == 0 {
		return nil
	}
	maps.Copy(variables, passwords)
	name := names.ComposeRuntimeSecret(e.Name)
	if o.isMember(ctx, e) {
		name = names.PersonalPrefix(o.Caller.UserName(ctx)) + name
	}
	referToSecret(e, name, variables)
	if o.DryRun == client.DryRunClient {
		o.explainSecret(name, e.Namespace, passwords)
	}
	if o.IsDryRun() {
		return nil
	}
	// Try the claim first, so that the Secret of an existing environment with this name is not replaced.
	trial := applyenv.Writer{Caller: o.Caller, DryRun: client.DryRunServer}
	if err := trial.Submit(ctx, e.DeepCopy()); err != nil {
		return err
	}
	secret := applyenv.NewSecret(e, name, variables)
	secret.Annotations = applyenv.WrittenNow()
	_, err = applyenv.ReplaceSecret(ctx, o.Caller, e, secret)
	return err
}

// takePasswords removes the values that look like secrets from the runtime, and returns them by variable. A value with a reference such as
// $(STEADING_SECRET_DB) stays in the claim, where the reference is expanded.
func (o *Create) takePasswords(ctx context.Context, e *steading.Environment) map[string][]byte {
	r := e.Spec.Runtime
	if r == nil {
		return nil
	}
	passwords := map[string][]byte{}
	for _, v := range r.Env {
		if compose.LooksSecret(v.Name, v.Value) && !strings.Contains(v.Value, "$(") {
			passwords[v.Name] = []byte(v.Value)
		}
	}
	r.Env = slices.DeleteFunc(r.Env, func(v steading.Variable) bool { return passwords[v.Name] != nil })
	for i, word := range r.Command {
		// A machine does not expand variables in a command.
		if compose.HasPassword(word) && !strings.Contains(word, "$(") && !o.isOnMachine(ctx, e) {
			name := wordVariablePrefix + strconv.Itoa(i)
			passwords[name] = []byte(word)
			r.Command[i] = "$(" + name + ")"
		}
	}
	return passwords
}

// isOnMachine reports whether the environment's Context is known to be a machine.
func (o *Create) isOnMachine(ctx context.Context, e *steading.Environment) bool {
	if e.Spec.ContextRef == nil || o.DryRun == client.DryRunClient {
		return false
	}
	on, err := client.Get[steading.Context](ctx, o.Caller, client.Ref{Resource: client.Contexts, Namespace: e.Namespace, Name: e.Spec.ContextRef.Name})
	return err == nil && on.Spec.Machine != nil
}

// explainSecret prints the command that creates the Secret of a claim that is only printed.
func (o *Create) explainSecret(name, namespace string, passwords map[string][]byte) {
	words := []string{"kubectl create secret generic", name, "-n", namespace}
	for _, file := range o.Settings.VariableFiles {
		words = append(words, "--from-env-file", shellword.QuoteIfNeeded(file))
	}
	command := strings.Join(words, " ")
	if len(passwords) > 0 {
		command += " --from-env-file FILE, with a FILE that sets " + strings.Join(slices.Sorted(maps.Keys(passwords)), ", ")
	}
	terminal.Say(o.Err, "Note: the claim takes variables from a Secret. To create that Secret, run "+command)
}

// isMember reports whether the caller may write only personal Secrets. A client dry run does not wait long for the answer.
func (o *Create) isMember(ctx context.Context, e *steading.Environment) bool {
	if o.DryRun != client.DryRunClient {
		return o.Caller.InTeam(ctx, e.Namespace)
	}
	probe := e.DeepCopy()
	o.Caller.NamePerson(ctx, probe)
	return probe.Spec.Person != ""
}

// referToSecret gives the runtime the variables in a Secret. They override those of --env-from, and --env overrides them.
func referToSecret(e *steading.Environment, secret string, variables map[string][]byte) {
	r, from := cmp.Or(e.Spec.Runtime, &steading.Runtime{}), steading.VariablesFrom{Kind: "Secret", Name: secret}
	e.Spec.Runtime = r
	r.EnvFrom = append(r.EnvFrom, from)
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		// List the words of the command and the variables with URL placeholders in env, because neither is expanded with envFrom.
		isOverridden := slices.ContainsFunc(r.Env, func(v steading.Variable) bool { return v.Name == name })
		if !isOverridden && (strings.HasPrefix(name, wordVariablePrefix) || len(names.AddressesIn(string(variables[name]))) > 0) {
			r.Env = append(r.Env, steading.Variable{Name: name, From: &steading.KeyReference{VariablesFrom: from, Key: name}})
		}
	}
}
