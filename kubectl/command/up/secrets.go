package up

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// composeSecrets manages the Secrets that up writes for an environment. The Secrets are not owned by the environment, because copies and
// previews of the environment also refer to them.
type composeSecrets struct {
	*role
	of *steading.Environment
	// prefix is prepended to the Secrets' names if the caller is a member, because each member has personal Secrets. It is empty for an
	// owner.
	prefix string
	// claimFollows is true if the claim is applied later, from git.
	claimFollows bool
}

// secretsOf returns the composeSecrets that the caller writes for an environment.
func secretsOf(ctx context.Context, r *role, e *steading.Environment) composeSecrets {
	s := composeSecrets{role: r, of: e}
	if (e.UID == "" || len(e.Spec.Invited()) > 0) && r.isMember(ctx, e) {
		s.prefix = names.PersonalPrefix(r.caller.UserName(ctx))
	}
	return s
}

// fit sets the names of the stack's Secrets, and adds revisions to their keys. A member's keys get no revisions, because computing them
// requires reading the stored Secret, which a member may not do. fit returns the stored data if it has read it.
func (s composeSecrets) fit(ctx context.Context, stack *compose.Stack, offline bool) (stored map[string][]byte, _ error) {
	stack.PrefixSecrets(s.prefix)
	if offline || s.prefix != "" {
		return stored, nil
	}
	stored, err := s.read(ctx, names.ComposeSecret(s.of.Name))
	if err == nil {
		stack.VersionSecretKeys(stored, time.Now())
	}
	return stored, err
}

// secretsAreCurrent reports whether the stored data of the services' Secret is all that a stack needs, so that no value has to be added or
// pruned.
func secretsAreCurrent(stack *compose.Stack, stored map[string][]byte) bool {
	return len(stack.RuntimeSecret) == 0 && maps.EqualFunc(stack.Secret, stored, bytes.Equal)
}

// checkComplete prevents a member from replacing the Secret with one that is missing the values of services that this up leaves unchanged.
func (s composeSecrets) checkComplete(e *steading.Environment, stack *compose.Stack) error {
	if s.prefix == "" || len(stack.Secret) == 0 {
		return nil
	}
	for _, service := range e.Spec.Services {
		alone := steading.EnvironmentSpec{Services: []steading.Service{service}}
		for _, reference := range compose.References(alone, s.prefix+names.ComposeSecret(s.of.Name)) {
			_, found := stack.Secret[reference.Key]
			if !found || reference.Key == names.ComposeGroupKey(service.Name) && losesVariables(service, stack) {
				return fmt.Errorf("%s uses secret values that the project's files no longer provide, and your Secret can only be replaced as a whole: "+
					"restore its env_file, pass its compose file with -f, or include it in this \"up\"", service.Name)
			}
		}
	}
	return nil
}

// losesVariables reports whether a service's entry for a group stands for variables that the stack's group does not have.
func losesVariables(s steading.Service, stack *compose.Stack) bool {
	return slices.ContainsFunc(s.Env, func(v steading.ServiceVariable) bool {
		return v.IsGroup() && stack.Groups[s.Name].IsMissingVariablesOf(v)
	})
}

func (s composeSecrets) ref(name string) client.Ref { return applyenv.SecretRef(s.of, name) }

// read returns the data of a Secret, or nil if the Secret does not exist.
func (s composeSecrets) read(ctx context.Context, name string) (data map[string][]byte, _ error) {
	secret, err := s.getSecret(ctx, s.ref(name))
	if err == nil {
		data = map[string][]byte{}
		maps.Copy(data, secret.Data)
	} else if !kerrors.IsNotFound(err) {
		return nil, fmt.Errorf("cannot read the Secret %s: %w", name, err)
	}
	return data, nil
}

// add writes the stack's secret values. It keeps the other keys of the services' Secret, because running containers may still need them.
//
// add reports whether it has replaced a member's values. The caller needs this result because such a change is not visible in the claim.
func (s composeSecrets) add(ctx context.Context, stack *compose.Stack) (replaced bool, _ error) {
	if s.prefix != "" {
		ofServices, err := s.replace(ctx, s.prefix+names.ComposeSecret(s.of.Name), stack.Secret)
		ofRuntime, failure := s.replace(ctx, s.prefix+names.ComposeRuntimeSecret(s.of.Name), stack.RuntimeSecret)
		return ofServices || ofRuntime, errors.Join(err, failure)
	}
	err := s.write(ctx, names.ComposeSecret(s.of.Name), stack.Secret, false)
	if kerrors.IsInvalid(err) && s.prune(ctx, func() bool { return true }) == nil { // Keys left by failed changes may have filled the Secret.
		err = s.write(ctx, names.ComposeSecret(s.of.Name), stack.Secret, false)
	}
	return false, errors.Join(err, s.write(ctx, names.ComposeRuntimeSecret(s.of.Name), stack.RuntimeSecret, true))
}

func (s composeSecrets) write(ctx context.Context, name string, data map[string][]byte, only bool) error {
	if len(data) == 0 {
		return nil
	}
	old, err := s.read(ctx, name)
	if err != nil {
		return err
	}
	changes := map[string][]byte{}
	for key := range old {
		if _, stays := data[key]; only && !stays {
			changes[key] = nil
		}
	}
	for key, value := range data {
		if was, ok := old[key]; !ok || !bytes.Equal(was, value) {
			changes[key] = append([]byte{}, value...) // Never write nil, which would remove the key.
		}
	}
	switch {
	case old == nil:
		err = s.caller.Create(ctx, s.ref(name), applyenv.NewSecret(s.of, name, changes))
	case s.claimFollows || s.of.UID == "":
		err = s.caller.Patch(ctx, s.ref(name), map[string]any{"data": changes, "metadata": map[string]any{"annotations": applyenv.WrittenNow()}})
	case len(changes) > 0:
		err = s.caller.Patch(ctx, s.ref(name), map[string]any{"data": changes})
	}
	if err != nil {
		return fmt.Errorf("cannot write the Secret %s: %w", name, err)
	}
	return nil
}

// replace writes a whole Secret without reading it, and reports whether the Secret changed.
func (s composeSecrets) replace(ctx context.Context, name string, data map[string][]byte) (changed bool, _ error) {
	if len(data) == 0 {
		return false, nil
	}
	secret := applyenv.NewSecret(s.of, name, data)
	if s.claimFollows {
		secret.Annotations = applyenv.WrittenNow()
	}
	return applyenv.ReplaceSecret(ctx, s.caller, s.of, secret)
}

// prune removes the keys that no claim of the tenant refers to, unless isFinal reports that the previous version may return.
func (s composeSecrets) prune(ctx context.Context, isFinal func() bool) error {
	if s.prefix != "" {
		return nil
	}
	name := names.ComposeSecret(s.of.Name)
	unused, err := s.read(ctx, name)
	if err != nil || len(unused) == 0 {
		return err
	}
	claims, err := s.claims(ctx)
	for _, e := range claims {
		for _, reference := range compose.References(e.Spec, name) {
			delete(unused, reference.Key)
		}
	}
	if err != nil || len(unused) == 0 || !isFinal() {
		return err
	}
	for key := range unused {
		unused[key] = nil
	}
	return s.caller.Patch(ctx, s.ref(name), map[string]any{"data": unused})
}

// remove deletes the Secrets that no other claim refers to.
func (s composeSecrets) remove(ctx context.Context) error {
	claims, err := s.claims(ctx)
	if err != nil {
		return err
	}
	for _, name := range []string{s.prefix + names.ComposeSecret(s.of.Name), s.prefix + names.ComposeRuntimeSecret(s.of.Name)} {
		used := slices.ContainsFunc(claims, func(e *steading.Environment) bool {
			inRuntime := e.Spec.Runtime != nil && slices.Contains(e.Spec.Runtime.EnvFrom, steading.VariablesFrom{Kind: "Secret", Name: name})
			isOther := e.Name != s.of.Name || e.UID != s.of.UID // A new environment may already have taken the name.
			return isOther && (inRuntime || len(compose.References(e.Spec, name)) > 0)
		})
		if !used {
			err = errors.Join(err, s.caller.Delete(ctx, s.ref(name)))
		}
	}
	return err
}

func (s composeSecrets) claims(ctx context.Context) ([]*steading.Environment, error) {
	return client.List[*steading.Environment](ctx, s.caller, client.Ref{Resource: client.Environments, Namespace: s.of.Namespace})
}
