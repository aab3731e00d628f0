package framework

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// IsReady reports whether the Ready condition is true.
func IsReady(c resource.Conditioned) bool {
	return c.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue
}

// Behind reports whether mg's last reconcile succeeded, but its status still describes an earlier generation of the spec.
func Behind(mg resource.Managed) bool {
	synced := mg.GetCondition(xpv2.TypeSynced)
	return synced.Status == corev1.ConditionTrue && synced.ObservedGeneration != 0 && synced.ObservedGeneration < mg.GetGeneration()
}

// MarkReady sets Ready to true for the current generation.
func MarkReady(mg resource.Managed) { mark(mg, xpv2.Available()) }

// MarkNotReady sets Ready to false for the current generation.
func MarkNotReady(mg resource.Managed, reason xpv2.ConditionReason, message string) {
	mark(mg, condition(xpv2.TypeReady, corev1.ConditionFalse, reason, message))
}

// MarkDeletionBlocked sets DeletionBlocked to true. Use it for blockers that will not go away by themselves.
func MarkDeletionBlocked(mg resource.Managed, reason xpv2.ConditionReason, message string) {
	mark(mg, condition(steading.ConditionDeletionBlocked, corev1.ConditionTrue, reason, CleanMessage(message)))
}

// MarkDeletionUnblocked sets DeletionBlocked to false if it was true, and reports whether it was.
func MarkDeletionUnblocked(mg resource.Managed) bool {
	if mg.GetCondition(steading.ConditionDeletionBlocked).Status != corev1.ConditionTrue {
		return false
	}
	mark(mg, condition(steading.ConditionDeletionBlocked, corev1.ConditionFalse, xpv2.ReasonDeleting, ""))
	return true
}

// mark sets a condition for the current generation.
func mark(mg resource.Managed, c xpv2.Condition) {
	mg.SetConditions(c.WithObservedGeneration(mg.GetGeneration()))
}

func condition(t xpv2.ConditionType, s corev1.ConditionStatus, reason xpv2.ConditionReason, message string) xpv2.Condition {
	return xpv2.Condition{Type: t, Status: s, Reason: reason, Message: message, LastTransitionTime: metav1.Now()}
}

// Now returns the clock's time in whole seconds, as the API server stores it in a status.
func Now(c clock.PassiveClock) *metav1.Time { return new(metav1.NewTime(c.Now()).Rfc3339Copy()) }
