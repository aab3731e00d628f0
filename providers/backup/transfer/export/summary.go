package export

import (
	"cmp"
	"strings"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// maxClaims is the maximum total size in bytes of the Environment claims in a TenantExport's status, which has to fit into etcd.
const maxClaims = 512 << 10

// Summarize derives an export's status from the first running environment, or else from the first failed environment.
func Summarize(owner *v1alpha1.TenantExport) {
	status := &owner.Status
	var size int64
	var claims int
	var leftOut, notes []string
	first := map[v1alpha1.Phase]*v1alpha1.EnvironmentExport{}
	for i := range status.Environments {
		e := &status.Environments[i]
		first[e.Phase] = cmp.Or(first[e.Phase], e)
		size += e.Size
		claims += len(e.Claim)
		if claims > maxClaims {
			e.Claim = ""
		}
		if e.Phase == v1alpha1.Skipped {
			leftOut = append(leftOut, "environment "+e.Name)
		}
		for _, note := range e.Notes {
			notes = append(notes, e.Name+": "+note)
		}
		for _, o := range e.NotIncluded {
			leftOut = append(leftOut, o.Name+" of "+e.Name)
		}
	}
	as := func(phase v1alpha1.Phase, e *v1alpha1.EnvironmentExport) v1alpha1.Progress {
		return v1alpha1.Progress{Phase: phase, Reason: e.Reason, Message: e.Name + ": " + cmp.Or(e.Message, "about to start")}
	}
	p := v1alpha1.Progress{Phase: v1alpha1.Complete}
	switch active := cmp.Or(first[v1alpha1.Running], first[v1alpha1.Verifying], first[v1alpha1.Pending]); {
	case len(first) == 0:
		p = v1alpha1.Progress{Phase: v1alpha1.Failed, Reason: failure.NoEnvironment, Message: "there is no Environment in namespace " + owner.Namespace}
	case status.Environments[0].Phase == v1alpha1.Pending:
		p = as(v1alpha1.Pending, active)
	case active != nil:
		p = as(v1alpha1.Running, active)
	case first[v1alpha1.Failed] != nil || first[v1alpha1.Complete] == nil:
		p = as(v1alpha1.Failed, cmp.Or(first[v1alpha1.Failed], first[v1alpha1.Skipped]))
	case len(leftOut) > 0:
		p.Message = framework.CleanMessage(strings.Join(append(notes, "not included: "+strings.Join(leftOut, ", ")), "; "))
	default:
		p.Message = framework.CleanMessage(strings.Join(notes, "; "))
	}
	if size > 0 {
		status.Size = catalog.Size(size)
	}
	status.Phase = p.Phase
	status.Message = p.Message
	status.SetConditions(reconciliation.Readiness(owner, p))
}
