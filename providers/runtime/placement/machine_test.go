package placement

import (
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

func TestAWorkloadKeepsItsQuotaReserved(t *testing.T) {
	node := &enginev1.EngineNode{ObjectMeta: metaOf("acme-forge", "")}
	node.Spec.ForProvider.Context = &enginev1.NodeContext{Claim: v1alpha1.ClaimReference{Name: "forge"}, MaxEnvironments: 1}
	node.SetConditions(xpv2.Available())
	pl, lower := placementOf("dev", in("forge")), sizeOf("1", "1Gi", "2Gi")
	w := newWorld(t, homeOf(), node, pl)
	w.r.engines.cached.Store(true)
	w.reconcile()
	w.ask("dev", sized(lower))
	w.reconcile()

	running := &enginev1.Workload{ObjectMeta: metaOf("acme-dev", "dev")}
	running.Spec.ForProvider.Environment = &enginev1.WorkloadEnvironment{Identity: pl.Spec.ForProvider.Identity, Caps: *lower}
	running.Status.AtProvider.Resources = &enginev1.Resources{CPU: lower.CPU, Memory: small().Memory}
	framework.MarkNotReady(running, enginev1.ReasonUpdating, "")
	w.create(running).reconcile()
	if w.ledger().Entries[0].Reserved == nil {
		t.Error("the old size is free while the container has it")
	}
	running.Status.AtProvider.Resources.Memory = lower.Memory
	if err := w.kube.Update(t.Context(), running); err != nil {
		t.Fatal(err)
	}
	if w.reconcile(); w.ledger().Entries[0].Reserved != nil {
		t.Error("the old size is reserved though the container has the new one")
	}
	if w.delete(pl).reconcile(); len(w.ledger().Entries) != 1 {
		t.Error("the grant went before the Workload")
	}
	if w.delete(running).reconcile(); len(w.ledger().Entries) != 0 {
		t.Error("the grant outlives the Workload")
	}
}
