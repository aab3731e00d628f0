package edge

import (
	"context"
	stderrors "errors"
	"fmt"
	"net"
	"net/url"
	"time"

	xpevent "github.com/crossplane/crossplane-runtime/v2/pkg/event"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// A problem holds the reason and message of a negative result in an Edge's status.
type problem struct {
	reason  xpv2.ConditionReason
	message string
}

func problemf(reason xpv2.ConditionReason, format string, args ...any) *problem {
	return &problem{reason, fmt.Sprintf(format, args...)}
}

// These transient problems have fixed messages, because each change of the Edge's status causes a reconcile of the composite.
var (
	exposing = &problem{steading.ReasonExposing, "creating DNS records and routes"}
	issuing  = &problem{steading.ReasonIssuing, "the certificate is being issued"}
)

// grace is how long other controllers may take to act on a new object before the Edge's status reports the delay.
const grace = 15 * time.Second

// fresh reports whether an object was created within the grace period. If so, it requeues the Edge for the end of that period.
func (e *external) fresh(obj client.Object) bool {
	return e.before(obj.GetCreationTimestamp().Add(grace))
}

// before reports whether a deadline is in the future. If so, it requeues the Edge for the deadline.
func (e *external) before(deadline time.Time) bool {
	left := deadline.Sub(e.o.Clock.Now())
	if left > 0 {
		e.RequeueAfter(left)
	}
	return left > 0
}

// first returns the first non-nil problem.
func first(ps ...*problem) *problem {
	for _, p := range ps {
		if p != nil {
			return p
		}
	}
	return nil
}

// verdict converts a problem to a v1alpha1.Verdict. A nil problem is OK, with the given reason.
func (p *problem) verdict(good xpv2.ConditionReason) v1alpha1.Verdict {
	if p == nil {
		return v1alpha1.Verdict{OK: true, Reason: string(good)}
	}
	return v1alpha1.Verdict{Reason: string(p.reason), Message: framework.CleanMessage(p.message)}
}

// asProblem converts an error that the Environment's owner should see into a problem. Such errors mean that an object belongs to someone
// else, or that the cluster is unreachable. Any other error is returned as the second result, so that the reconcile is retried.
func asProblem(err error) (*problem, error) {
	var foreign *framework.NotOursError
	var unreachable *clusterclient.UnreachableError
	var failed *url.Error
	var network net.Error
	switch {
	case err == nil:
		return nil, nil //nolint:nilnil // Nil means that no problem was found.
	case stderrors.As(err, &foreign):
		return &problem{steading.ReasonNotOurs, err.Error()}, nil
	case stderrors.As(err, &unreachable), stderrors.As(err, &failed), stderrors.As(err, &network):
		return &problem{clusterclient.ReasonOf(err), err.Error()}, nil
	default:
		return nil, err
	}
}

// report writes the results to the status and the Ready condition, and emits an event on the claim when a reason changes.
func (e *external) report(ctx context.Context, mg *v1alpha1.Edge, now v1alpha1.EdgeObservation, certificates bool) {
	before := mg.Status.AtProvider
	mg.Status.AtProvider = now
	claim := claimOf(mg)
	for _, v := range []struct {
		what        string
		before, now v1alpha1.Verdict
		good        string
	}{
		{"exposed", before.Exposed, now.Exposed, "services are exposed"},
		{"certificate", before.Certificate, now.Certificate, "the certificate is issued"},
	} {
		if v.before.Reason == v.now.Reason {
			continue
		}
		verdicts.WithLabelValues(v.what, v.now.Reason).Inc()
		switch {
		case v.now.OK:
			e.o.Claims.Event(ctx, claim, xpevent.Event{Type: xpevent.TypeNormal, Reason: xpevent.Reason(v.now.Reason), Message: v.good})
			sinceCreation.WithLabelValues(v.what).Observe(e.o.Clock.Since(mg.CreationTimestamp.Time).Seconds())
		case !transient[v.now.Reason]:
			e.o.Claims.Event(ctx, claim, xpevent.Event{Type: xpevent.TypeWarning, Reason: xpevent.Reason(v.now.Reason), Message: v.now.Message})
		}
	}
	switch {
	case !now.Exposed.OK:
		framework.MarkNotReady(mg, xpv2.ConditionReason(now.Exposed.Reason), now.Exposed.Message)
	case !now.Certificate.OK && certificates:
		framework.MarkNotReady(mg, xpv2.ConditionReason(now.Certificate.Reason), now.Certificate.Message)
	default:
		framework.MarkReady(mg)
	}
}

// transient lists the reasons that get no warning event.
var transient = map[string]bool{
	string(steading.ReasonExposing): true, string(steading.ReasonIssuing): true, string(steading.ReasonNoCertificate): true,
	string(steading.ReasonNotExposed): true,
}
