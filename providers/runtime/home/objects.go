package home

import (
	"encoding/json"
	"slices"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// backstop is the ResourceQuota's headroom over the tenant's environment limit. The headroom lets admission reject an Environment before
// the ResourceQuota does. Admission is preferable because it explains the rejection, and does not count environments that are being
// deleted.
const backstop = 10

// The quota limits the objects that owners can create, because all tenants share the control plane's storage.
const (
	quotaOfEnvironments corev1.ResourceName = "count/environments.steading.dev"
	quotaOfContexts     corev1.ResourceName = "count/contexts.steading.dev"
	quotaOfRunnerPools  corev1.ResourceName = "count/runnerpools.steading.dev"
	quotaOfRequests     corev1.ResourceName = "count/accessrequests.runtime.steading.dev"
	quotaOfSecrets      corev1.ResourceName = "count/secrets"
	quotaOfConfigMaps   corev1.ResourceName = "count/configmaps"
)

// denyAll names the NetworkPolicy of the tenant's namespace.
const denyAll = "steading-deny-all"

// partsOf returns all of a Home's objects except the namespace.
func partsOf(h *v1alpha1.Home, u unadmitted) []client.Object {
	p := h.Spec.ForProvider
	at := metav1.ObjectMeta{Namespace: p.Namespace}
	parts := []client.Object{
		ownersOf(h),
		quotaOf(h, u),
		isolation(named(at, denyAll)),
	}
	team, _ := teamOf(h)
	parts = slices.Concat(parts, team, systemPartsOf(h))
	for _, part := range parts {
		framework.Stamp(part, p.Identity)
	}
	return parts
}

// rbacObjectsOf returns the RBAC objects to delete with the Home, so that former owners keep no access. If the namespace is deleted too,
// the owners' RoleBinding in it is not included, so that the owners can still remove objects that block the deletion.
func rbacObjectsOf(h *v1alpha1.Home) []client.Object {
	team, _ := teamOf(h)
	parts := append(systemPartsOf(h), team...)
	if !deletes(h) {
		parts = append(parts, ownersOf(h))
	}
	return parts
}

// systemPartsOf returns the Role and RoleBinding in steading-system that let owners, members and viewers read their Tenant.
func systemPartsOf(h *v1alpha1.Home) []client.Object {
	p := h.Spec.ForProvider
	at := named(metav1.ObjectMeta{Namespace: names.SystemNamespace}, names.TenantReader(p.Identity.Tenant))
	return []client.Object{
		role(at, readTenant(p.Claim.Name)),
		binding(at, rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: at.Name}, slices.Concat(p.Settings.Owners, p.Settings.Team())),
	}
}

// ownersOf returns the RoleBinding that lets owners write claims.
func ownersOf(h *v1alpha1.Home) client.Object {
	p := h.Spec.ForProvider
	at := named(metav1.ObjectMeta{Namespace: p.Namespace}, names.Owners)
	return binding(at, rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: names.TenantOwnerRole}, p.Settings.Owners)
}

func named(m metav1.ObjectMeta, name string) metav1.ObjectMeta {
	m.Name = name
	return m
}

func readTenant(claim string) []rbacv1.PolicyRule {
	return []rbacv1.PolicyRule{{
		APIGroups:     []string{steading.Group},
		Resources:     []string{"tenants", "tenants/status"},
		ResourceNames: []string{claim},
		Verbs:         []string{"get", "list", "watch"},
	}}
}

func role(m metav1.ObjectMeta, rules []rbacv1.PolicyRule) client.Object {
	return &rbacv1.Role{TypeMeta: typeMeta(rbacv1.SchemeGroupVersion.String(), "Role"), ObjectMeta: m, Rules: rules}
}

func binding(m metav1.ObjectMeta, to rbacv1.RoleRef, subjects []steading.Subject) client.Object {
	want := &rbacv1.RoleBinding{
		TypeMeta:   typeMeta(rbacv1.SchemeGroupVersion.String(), "RoleBinding"),
		ObjectMeta: m,
		RoleRef:    to,
	}
	for _, o := range subjects {
		want.Subjects = append(want.Subjects, o.RBAC())
	}
	return want
}

func quotaOf(h *v1alpha1.Home, u unadmitted) *corev1.ResourceQuota {
	p := h.Spec.ForProvider
	limit := *p.Settings.Quota.WithDefaults().MaxEnvironments
	claims := int64(limit)
	if p.Settings.Builds != nil {
		claims *= 2 // There may be as many builders as environments.
	}
	hard := corev1.ResourceList{}
	for name, most := range map[corev1.ResourceName]int64{
		quotaOfEnvironments: claims + backstop + u.extraQuota(),
		quotaOfContexts:     20,
		quotaOfRunnerPools:  50,
		quotaOfRequests:     200,
		// Each environment may have Secrets and ConfigMaps of its own.
		quotaOfSecrets:    256 + int64(limit),
		quotaOfConfigMaps: 256 + int64(limit),
	} {
		hard[name] = *resource.NewQuantity(most, resource.DecimalSI)
	}
	q := &corev1.ResourceQuota{
		TypeMeta:   typeMeta(corev1.SchemeGroupVersion.String(), "ResourceQuota"),
		ObjectMeta: metav1.ObjectMeta{Namespace: p.Namespace, Name: names.Quota},
		Spec:       corev1.ResourceQuotaSpec{Hard: hard},
	}
	framework.Stamp(q, p.Identity)
	return q
}

// counts reports whether the quota's status has a usage count for every kind that the quota limits. For up to half a minute after a kind is
// installed, its count is missing, and the API server rejects objects of that kind.
func counts(q *corev1.ResourceQuota) bool {
	for kind := range q.Spec.Hard {
		if _, known := q.Status.Used[kind]; !known {
			return false
		}
	}
	return true
}

// isolation returns a deny-all policy, as a precaution: no pod should run in a tenant's namespace.
func isolation(m metav1.ObjectMeta) client.Object {
	return &networkingv1.NetworkPolicy{
		TypeMeta:   typeMeta(networkingv1.SchemeGroupVersion.String(), "NetworkPolicy"),
		ObjectMeta: m,
		Spec: networkingv1.NetworkPolicySpec{
			PodSelector: metav1.LabelSelector{},
			PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeIngress, networkingv1.PolicyTypeEgress},
		},
	}
}

// podSecurity is the strictest level, since no pod should run in a tenant's namespace.
var podSecurity = map[string]string{"pod-security.kubernetes.io/enforce": "restricted"}

func namespaceOf(h *v1alpha1.Home, u unadmitted) *corev1.Namespace {
	ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{
		Name: h.Spec.ForProvider.Namespace, Labels: podSecurity,
		Annotations: map[string]string{names.AnnotationInUse: "true", names.AnnotationOverdrawn: u.overdrawn(), names.AnnotationNetwork: networkOf(h)},
	}}
	framework.Stamp(ns, h.Spec.ForProvider.Identity)
	return ns
}

// networkOf returns the tenant's network rules for provider-forgejo, which reads namespaces but not Homes. It returns "" if there are none.
func networkOf(h *v1alpha1.Home) string {
	if h.Spec.ForProvider.Settings.Network == nil {
		return ""
	}
	raw, _ := json.Marshal(h.Spec.ForProvider.Settings.Network) //nolint:errchkjson // It was decoded from JSON.
	return string(raw)
}

func typeMeta(apiVersion, kind string) metav1.TypeMeta {
	return metav1.TypeMeta{APIVersion: apiVersion, Kind: kind}
}
