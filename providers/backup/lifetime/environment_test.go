package lifetime

import (
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/backupdefaults"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/test/fakes/runtimeprovider"
)

// An environment holds a claim and the managed resources that its composition would have.
type environment struct {
	id      runtimev1.Identity
	claim   *steading.Environment
	release *runtimev1.Release
	origin  *v1alpha1.Origin
	// final is set while a deletion or an expiry waits for the last backup.
	final *v1alpha1.FinalExport
	// size is the size of a full backup in bytes, and full is the newest full backup.
	size int64
	full *bundle.Manifest
	// contents holds the stores and Secrets other than the home volume. damage is the reason why backups are incomplete, if they are.
	contents contents
	damage   xpv2.ConditionReason
}

func (e *environment) childMeta() metav1.ObjectMeta {
	m := inSystem(names.Environment("acme", e.claim.Name))
	m.Labels = framework.Labels(e.id)
	return m
}

func (e *environment) reference() runtimev1.ClaimReference {
	return runtimev1.ClaimReference{Namespace: namespace, Name: e.claim.Name}
}

func preview(claim *steading.Environment) {
	claim.Annotations = map[string]string{names.AnnotationPullRequest: "https://git.example.com/acme/shop/pulls/1"}
}

func sandbox(claim *steading.Environment) {
	claim.Labels = map[string]string{names.LabelAgent: "agent"}
}

// create creates a running environment.
func (p *platform) create(name string, size int64, edits ...func(*steading.Environment)) *environment {
	p.Helper()
	p.composites++
	e := &environment{size: size, claim: &steading.Environment{ObjectMeta: inTenant(name)}}
	e.id = runtimev1.Identity{Tenant: "acme", Environment: name, UID: types.UID(fmt.Sprint("composite-", p.generation, "-", p.composites))}
	e.claim.Finalizers = []string{names.Finalizer}
	e.claim.Status.Power = steading.PowerRunning
	for _, edit := range edits {
		edit(e.claim)
	}
	e.release = &runtimev1.Release{ObjectMeta: e.childMeta()}
	e.release.Spec.ForProvider.Identity = e.id
	p.must(p.api.Create(p.Context(), e.claim))
	p.must(p.api.Create(p.Context(), e.release))
	p.environments[name] = e
	return e
}

// clone creates an environment from the newest good backup of another, which may have the same name.
func (p *platform) clone(source, name string, size int64) *environment {
	p.Helper()
	e := p.requestClone(source, name, size)
	b, err := p.catalog().Find(p.Context(), e.origin.Spec.ForProvider.From)
	p.must(err)
	e.origin.Status.AtProvider = v1alpha1.Progress{Phase: v1alpha1.Complete, Bundle: b.ID}
	p.must(p.api.Status().Update(p.Context(), e.origin))
	p.sync()
	return e
}

// requestClone creates an environment whose Origin has not chosen a backup yet.
func (p *platform) requestClone(source, name string, size int64) *environment {
	p.Helper()
	e := p.create(name, size)
	e.origin = &v1alpha1.Origin{ObjectMeta: e.childMeta()}
	e.origin.Spec.ForProvider = v1alpha1.OriginParameters{Identity: e.id, Claim: e.reference(), From: steading.BackupSource{Environment: source}}
	p.must(p.api.Create(p.Context(), e.origin))
	return e
}

// composeSecret creates the Secret that up writes for an environment.
func (p *platform) composeSecret(environment string, edits ...func(*corev1.Secret)) *corev1.Secret {
	p.Helper()
	secret := &corev1.Secret{ObjectMeta: inTenant(names.ComposeSecret(environment))}
	secret.Labels = map[string]string{names.LabelComposeOf: environment}
	for _, edit := range edits {
		edit(secret)
	}
	p.must(p.api.Create(p.Context(), secret))
	return secret
}

// deleteWithoutBackup deletes an environment without a last backup, and records the deletion.
func (p *platform) deleteWithoutBackup(e *environment) {
	p.Helper()
	p.must(runtimeprovider.RecordDeletion(p.Context(), p.api, e.id, p.now()))
	p.lose(e)
}

// lose removes an environment's objects, and records nothing.
func (p *platform) lose(e *environment) {
	p.Helper()
	p.uninstall(e)
	p.must(p.api.Delete(p.Context(), e.claim))
	p.change(e.claim, func() { e.claim.Finalizers = nil })
	delete(p.environments, e.claim.Name)
}

func (p *platform) uninstall(e *environment) {
	p.Helper()
	if p.exists(e.release) {
		p.must(p.api.Delete(p.Context(), e.release))
	}
	if e.origin != nil && p.exists(e.origin) {
		p.must(p.api.Delete(p.Context(), e.origin))
	}
}

// delete deletes an environment after its last backup. If that backup fails, finish continues the deletion.
func (p *platform) delete(e *environment) {
	p.Helper()
	p.addFinalExport(e, false)
	p.must(p.api.Delete(p.Context(), e.claim))
	p.must(p.api.Delete(p.Context(), e.final))
	p.finish(e)
}

// expire removes an environment after its last backup, if admission finds that it has expired. The claim stays.
func (p *platform) expire(e *environment) {
	p.Helper()
	p.change(e.claim, func() { e.claim.Status.Schedule = runtimeprovider.Schedule(e.claim, p.now()) })
	if e.claim.Status.Schedule.Is(steading.ScheduleExpired) {
		p.addFinalExport(e, true)
		p.finish(e)
	}
}

func (p *platform) addFinalExport(e *environment, expired bool) {
	p.Helper()
	e.final = &v1alpha1.FinalExport{ObjectMeta: e.childMeta()}
	e.final.Spec.ForProvider = v1alpha1.FinalExportParameters{Identity: e.id, Claim: e.reference(), Expired: expired, KeepFor: backupdefaults.KeepDeleted(p.tenant.Spec.Backup)}
	p.must(p.api.Create(p.Context(), e.final))
	p.reconcile(&p.finalExporter, e.final.Name)
}

// finish runs the FinalExport of a deleted or expired environment, and removes the environment if the last backup is complete.
func (p *platform) finish(e *environment) {
	p.Helper()
	for range 4 {
		p.reconcile(&p.finalExporter, e.final.Name)
		switch exists := p.exists(e.final); {
		case !exists:
			e.final = nil
			p.deleteWithoutBackup(e)
			return
		case !meta.WasDeleted(e.final) && framework.IsReady(e.final):
			p.removeExpired(e)
			return
		}
		p.runExports()
	}
}

func (p *platform) removeExpired(e *environment) {
	p.Helper()
	p.must(p.api.Delete(p.Context(), e.final))
	p.reconcile(&p.finalExporter, e.final.Name)
	e.final = nil
	p.uninstall(e)
	p.must(runtimeprovider.RecordDeletion(p.Context(), p.api, e.id, p.now()))
	p.change(e.claim, func() { e.claim.Status = steading.EnvironmentStatus{Phase: steading.EnvironmentExpired} })
}

// restore replaces an environment's data with its newest good backup, after a safety copy. The TenantRestore gets the given phase.
func (p *platform) restore(e *environment, name string, phase v1alpha1.Phase, edits ...func(*v1alpha1.TenantRestore)) *v1alpha1.TenantRestore {
	p.Helper()
	r := &v1alpha1.TenantRestore{ObjectMeta: inTenant(name), Spec: v1alpha1.TenantRestoreSpec{Environment: e.claim.Name, EnvironmentUID: e.claim.UID}}
	for _, edit := range edits {
		edit(r)
	}
	p.must(p.api.Create(p.Context(), r))
	b, err := p.catalog().Find(p.Context(), steading.BackupSource{Environment: e.claim.Name})
	p.must(err)
	r.Status.Bundle = b.ID
	p.api.Clock.Step(time.Second)
	p.seal(e, "before-"+name, bundle.Manifest{Annotations: map[string]string{bundle.SafetyAnnotation: name}})
	p.setPhase(r, phase)
	return r
}

func (p *platform) setPhase(r *v1alpha1.TenantRestore, phase v1alpha1.Phase) {
	p.Helper()
	r.Status.Phase = phase
	if phase.Final() {
		r.Status.CompletedAt = framework.Now(p.api.Clock)
	}
	p.must(p.api.Status().Update(p.Context(), r))
	p.sync()
}
