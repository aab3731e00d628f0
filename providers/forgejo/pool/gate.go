package pool

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	psa "k8s.io/pod-security-admission/api"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// gate returns why the pool may not create runners, or nil. It reports all configuration problems together.
func (p *reconciliation) gate(ctx context.Context, config *forgejov1.RunnerConfig, id ListingID) *Gate {
	settings := p.pool.Spec.ForProvider.Settings
	if !settings.Suspend {
		if g := p.checkSettings(ctx, config, id); g != nil {
			return g
		}
	}
	return gateOf(settings, p.backoff, p.now)
}

// checkSettings returns a Gate that describes the problems with the pool's settings, or nil. The dry run comes last, because it can only
// succeed if all other checks pass.
func (p *reconciliation) checkSettings(ctx context.Context, config *forgejov1.RunnerConfig, id ListingID) *Gate {
	var image *Gate
	if config == nil {
		field := "spec.pod.runnerImage"
		if p.pool.Spec.ForProvider.Settings.Engine != nil {
			field = "spec.engine.runnerImage"
		}
		_, setting := defaultImage(forgejov1.ProviderConfigSpec{}, p.pool.Spec.ForProvider.Settings.Forge().Kind)
		image = &Gate{Reason: steading.ReasonRunnerImageMissing, Message: "no image is configured for the runner binary: set " + field + ", or ask the operator to set " + setting + " of the ClusterProviderConfig"}
		config = new(configOf(p.pool.Spec.ForProvider.Settings, ""))
	}
	if g := together(image, p.checkKinds(ctx, *config), p.checkNamespace(ctx, *config, id)); g != nil {
		return g
	}
	return p.tried(ctx)
}

// together returns one Gate with the joined messages of the non-nil gates, and the reason of the first of them. It returns nil if all are
// nil.
func together(gates ...*Gate) *Gate {
	var all *Gate
	for _, g := range gates {
		switch {
		case g == nil:
		case all == nil:
			all = &Gate{Reason: g.Reason, Message: g.Message}
		default:
			all.Message += "; " + g.Message
		}
	}
	return all
}

func refusal(reason xpv2.ConditionReason, err error) *Gate {
	return &Gate{Reason: reason, Message: framework.CleanMessage(err.Error())}
}

// checkNamespace runs survey, and caches a success until the next poll or change of settings. Without a listing, it caches nothing.
func (p *reconciliation) checkNamespace(ctx context.Context, config forgejov1.RunnerConfig, id ListingID) *Gate {
	g := &p.memory.preflight
	if p.namespace.err == nil && g.known && g.gate == nil && g.listing == id && id != (ListingID{}) && g.generation == p.pool.Generation {
		return nil
	}
	*g = preflight{listing: id, generation: p.pool.Generation, known: true, gate: p.survey(ctx, config)}
	return g.gate
}

// survey checks the job namespace, the template and the EngineGroup, and then ensures that the cache exists.
func (p *reconciliation) survey(ctx context.Context, config forgejov1.RunnerConfig) *Gate {
	labels, preflight := p.labels(ctx)
	if err := p.check(config, labels); err != nil {
		return together(preflight, refusal(steading.ReasonTemplateRefused, err))
	}
	if g := together(preflight, p.closedGroup(ctx, config)); g != nil {
		return g
	}
	return p.ensureCache(ctx, config)
}

// anyPod are the labels of a namespace that admits every pod.
var anyPod = map[string]string{psa.EnforceLevelLabel: string(psa.LevelPrivileged)}

// labels ensures that the job namespace's policy objects exist, and returns the namespace's labels. For an unusable namespace it returns
// anyPod. The user may pick another namespace, so the template is then checked only for errors that would apply in every namespace.
func (p *reconciliation) labels(ctx context.Context) (map[string]string, *Gate) {
	if err := p.policies.Ensure(ctx, p.pool); err != nil {
		return anyPod, refusal(reasonOf(err), err)
	}
	if p.namespace.err != nil {
		return anyPod, refusal(steading.ReasonJobNamespaceRefused, p.namespace.err)
	}
	return p.namespace.labels, nil
}

// dryRunRetry is the retry delay after a failed dry run. A new RoleBinding takes a moment to work.
const dryRunRetry = 5 * time.Second

// tried creates a runner's child in a dry run, once for each generation, to find template errors before a runner is registered. An
// inconclusive dry run is repeated after the next poll.
func (p *reconciliation) tried(ctx context.Context) *Gate {
	if p.memory.taken == p.pool.Generation || p.memory.preflight.tried {
		return nil
	}
	i := p.instance(Want{})
	i.Name = names.RunnerInstance(p.key.Name, "trial")
	taken, err := p.try(ctx, i)
	if err != nil {
		p.again = dryRunRetry
		p.memory.preflight = preflight{} // Check the namespace again: its policy objects may be missing.
		return refusal(reasonOf(err), err)
	}
	p.memory.preflight.tried = true
	if taken {
		p.memory.taken = p.pool.Generation
	}
	return nil
}

// reasonOf returns the condition reason for an error from Policies or a TryFunc.
func reasonOf(err error) xpv2.ConditionReason {
	var reasoned interface {
		error
		Reason() xpv2.ConditionReason
	}
	if errors.As(err, &reasoned) {
		return reasoned.Reason()
	}
	return steading.ReasonGuardRailsNotWritten
}
