package containercmd

import (
	"context"
	"os/exec"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	agent "github.com/steading-dev/steading/agent/session"
	"github.com/steading-dev/steading/apis/names"
)

// author returns the arguments that pass the caller's git identity and login session to the agent in the pod. It returns nil if the agent
// is too old to accept arguments. That is detected by the ConfigMap with the environment's URLs, which was added in the same runtime chart
// version, 0.4.0.
func (p pod) author(ctx context.Context) []string {
	addresses := names.Addresses(p.tenant())
	getsAddresses := func(from corev1.EnvFromSource) bool {
		return from.ConfigMapRef != nil && from.ConfigMapRef.Name == addresses
	}
	if !slices.ContainsFunc(p.Spec.Containers, func(c corev1.Container) bool { return slices.ContainsFunc(c.EnvFrom, getsAddresses) }) {
		return nil
	}
	return append(agent.Author{Name: gitSetting(ctx, "user.name"), Email: gitSetting(ctx, "user.email")}.Args(), p.sessionArguments()...)
}

// tenant returns the name of the pod's tenant, which is the part of the namespace before the first hyphen. A tenant's name has no hyphen.
func (p pod) tenant() string {
	tenant, _, _ := strings.Cut(p.Namespace, "-")
	return tenant
}

// gitSetting returns the value of a git configuration key in the working directory, or "".
func gitSetting(ctx context.Context, key string) string {
	value, _ := exec.CommandContext(ctx, "git", "config", "--get", key).Output() //nolint:gosec // The keys are fixed.
	return strings.TrimSpace(string(value))
}
