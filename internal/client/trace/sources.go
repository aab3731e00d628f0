package trace

import (
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// sourcesOf returns the lists of a chain that do not depend on each other, and can therefore be read concurrently.
func sourcesOf(claim client.Claim, d depth) (refs []client.Ref) {
	if d == fullChain {
		refs = append(refs, compositeOf(claim), eventsOf(claim))
	}
	e, ok := claim.(*steading.Environment)
	if !ok {
		return refs
	}
	if ownsNamespace(e) && e.Status.Context.Name == steading.PlatformContext {
		refs = append(refs, eventsIn(e), podsIn(e))
		if d == fullChain {
			refs = append(refs, quotaIn(e))
		}
	}
	return append(refs, exportsOf(e))
}

// ownsNamespace reports whether status.namespace belongs to the environment. If the Boundary has failed, it may be a foreign namespace.
func ownsNamespace(e *steading.Environment) bool {
	placed := e.Status.Namespace != "" && e.Status.Context != nil
	return placed && (StateOf(e.Status.GetCondition(steading.ConditionBoundaryReady)) == Good || isInitialRollout(e))
}

func compositeOf(claim client.Claim) client.Ref {
	return client.Ref{
		Resource: steading.GroupVersion.WithResource("x" + client.RefOf(claim).Resource.Resource),
		Labels:   "crossplane.io/claim-namespace=" + claim.GetNamespace() + ",crossplane.io/claim-name=" + claim.GetName(),
	}
}

func eventsOf(claim client.Claim) client.Ref {
	return client.Ref{Resource: client.Events, Namespace: claim.GetNamespace(), Fields: "involvedObject.uid=" + string(claim.GetUID())}
}

func exportsOf(e *steading.Environment) client.Ref {
	return client.Ref{Resource: client.TenantExports, Namespace: e.Namespace}
}

func eventsIn(e *steading.Environment) client.Ref {
	return client.Ref{Resource: client.Events, Namespace: e.Status.Namespace}
}

func podsIn(e *steading.Environment) client.Ref {
	return client.Ref{Resource: client.Pods, Namespace: e.Status.Namespace}
}

func quotaIn(e *steading.Environment) client.Ref {
	return client.Ref{Resource: client.Quotas, Namespace: e.Status.Namespace, Fields: "metadata.name=" + names.Quota}
}
