package node

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/sshlogin"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
	"github.com/steading-dev/steading/providers/internal/credential"
	"github.com/steading-dev/steading/providers/internal/framework"
)

var errGone = errors.New("an operator has set the node's availability to Gone: delete the remaining Workloads, and then the EngineNode")

// report sets a node's Reachable and Ready conditions from the connection error. Workloads check Reachable instead of Ready, because they
// still have to use a node that is being deleted, whose Ready reason is Deleting.
func report(n *v1alpha1.EngineNode, err error) {
	c := xpv2.Available().WithObservedGeneration(n.Generation)
	if err != nil {
		reason, advice := explain(err, n.Spec.ForProvider.Endpoint)
		c.Status, c.Reason, c.Message = corev1.ConditionFalse, reason, advice+framework.Clean(err).Error()
	}
	if seen := &n.Status.AtProvider; err == nil {
		seen.StaleSince = nil
	} else if seen.StaleSince == nil && seen.Type != "" {
		seen.StaleSince = new(metav1.Now())
	}
	if !meta.WasDeleted(n) {
		n.SetConditions(c.WithMessage(cmp.Or(c.Message, drainProgress(n))))
	}
	c.Type = steading.ConditionReachable
	n.SetConditions(c)
}

// drainProgress returns a message about the progress of a drain, or "" if the node is not draining.
func drainProgress(n *v1alpha1.EngineNode) string {
	switch usage := n.Status.AtProvider.Usage; {
	case n.Spec.ForProvider.Availability != v1alpha1.NodeDrain || usage == nil:
		return ""
	case usage.Workloads == 0:
		return "the node is drained"
	default:
		return fmt.Sprintf("draining, %d left: a Workload moves when another node in its group has capacity. "+
			"A Workload must be deleted instead if it is pinned to this node, runs once, is a virtual machine, or has volumes or mounts", usage.Workloads)
	}
}

// explain returns the condition reason for an error, and a prefix for its message.
func explain(err error, endpoint string) (xpv2.ConditionReason, string) {
	if problem, ok := errors.AsType[*credential.UnreachedError](err); ok {
		return problem.Reason, ""
	}
	switch {
	case errors.Is(err, errCredential):
		return steading.ReasonCredentialMissing, ""
	case errors.Is(err, sshlogin.ErrRejected):
		return steading.ReasonCredentialRefused, ""
	case errors.Is(err, errOtherMachine):
		return steading.ReasonContextImmutable, ""
	case errors.Is(err, engine.ErrUnsupported):
		return v1alpha1.ReasonUnsupported, ""
	case errors.As(err, new(*addressfilter.RefusedError)):
		return steading.ReasonAddressRefused, ""
	case errors.As(err, new(*tls.CertificateVerificationError)):
		return steading.ReasonCAMismatch, "the daemon needs a valid certificate for the endpoint's host, signed by the Secret's ca.crt: "
	case errors.Is(err, engine.ErrHostKey):
		return v1alpha1.ReasonHostKeyMismatch, ""
	case errors.Is(err, errGone), !strings.HasPrefix(endpoint, "tcp://"):
		return steading.ReasonTargetUnreachable, ""
	default:
		// Also point to the client certificate: with TLS 1.3, a rejected certificate may look like any other closed connection.
		return steading.ReasonTargetUnreachable, "check that the daemon is running and accepts the Secret's tls.crt: "
	}
}
