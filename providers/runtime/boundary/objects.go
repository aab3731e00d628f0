package boundary

import (
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// These ClusterRoles are bound in an environment's namespace. They are installed with the provider, and by the Cluster controller on
// registered clusters. The provider may bind them without holding their permissions.
const (
	deployerRole = names.EnvironmentDeployerRole
	ownerRole    = names.EnvironmentOwnerRole
)

// Names of the network policies.
const (
	ingressPolicy = "steading-ingress"
	egressPolicy  = "steading-egress"
)

// Pod Security labels.
const (
	podSecurityEnforce = "pod-security.kubernetes.io/enforce"
	podSecurityAudit   = "pod-security.kubernetes.io/audit"
	podSecurityWarn    = "pod-security.kubernetes.io/warn"
)

// namespace returns the desired namespace. Its Pod Security labels enforce the baseline level and warn at the restricted level. Only the
// docker sidecar and builders, which the operator allows per tenant, get the privileged level.
func namespace(p v1alpha1.BoundaryParameters) *corev1.Namespace {
	ns := &corev1.Namespace{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Namespace"},
		ObjectMeta: metav1.ObjectMeta{Name: p.Namespace, Labels: map[string]string{}},
	}
	enforce, warn := "baseline", "restricted"
	if p.Docker || p.Builder {
		enforce, warn = "privileged", "baseline"
	}
	ns.Labels[podSecurityEnforce], ns.Labels[podSecurityAudit], ns.Labels[podSecurityWarn] = enforce, warn, warn
	if p.BehindLogin {
		ns.Labels[names.LabelBehindLogin] = "true"
	}
	framework.Stamp(ns, p.Identity)
	return ns
}

// contents returns the namespace's objects in creation order: restrictions before permissions.
func contents(p v1alpha1.BoundaryParameters, pull *corev1.Secret, ports addressfilter.APIServerPorts) []client.Object {
	objs := []client.Object{quota(p), priority(p), limits(p), ingress(p), egress(p, ports), deployer(p), deployerBinding(p)}
	if len(p.Owners) > 0 {
		objs = append(objs, ownersBinding(p))
	}
	if pull != nil {
		objs = append(objs, pullSecret(p, pull))
	}
	for _, obj := range objs {
		framework.Stamp(obj, p.Identity)
	}
	return objs
}

func meta(p v1alpha1.BoundaryParameters, name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: p.Namespace, Name: name}
}

// quota returns the ResourceQuota that enforces the environment's size. It also forbids NodePort and LoadBalancer Services, which would
// bypass the hostname checks on ingress.
func quota(p v1alpha1.BoundaryParameters) *corev1.ResourceQuota {
	return &corev1.ResourceQuota{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "ResourceQuota"},
		ObjectMeta: meta(p, names.Quota),
		Spec: corev1.ResourceQuotaSpec{Hard: withExtended(p.Class, corev1.ResourceList{
			corev1.ResourcePods:                  *resource.NewQuantity(mostPods(p), resource.DecimalSI),
			corev1.ResourceLimitsCPU:             p.Caps.CPU,
			corev1.ResourceLimitsMemory:          p.Caps.Memory,
			corev1.ResourceRequestsStorage:       p.Caps.Storage,
			corev1.ResourceServicesNodePorts:     resource.MustParse("0"),
			corev1.ResourceServicesLoadBalancers: resource.MustParse("0"),
		})},
	}
}

func mostPods(p v1alpha1.BoundaryParameters) int64 { return max(p.Pods, v1alpha1.MostPods(p.Caps)) }

// priority returns a ResourceQuota that forbids the system priority classes, whose pods could preempt the pods of other tenants.
func priority(p v1alpha1.BoundaryParameters) *corev1.ResourceQuota {
	return &corev1.ResourceQuota{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "ResourceQuota"},
		ObjectMeta: meta(p, names.PriorityQuota),
		Spec: corev1.ResourceQuotaSpec{
			Hard: corev1.ResourceList{corev1.ResourcePods: resource.MustParse("0")},
			ScopeSelector: &corev1.ScopeSelector{MatchExpressions: []corev1.ScopedResourceSelectorRequirement{{
				ScopeName: corev1.ResourceQuotaScopePriorityClass,
				Operator:  corev1.ScopeSelectorOpIn,
				Values:    []string{"system-cluster-critical", "system-node-critical"},
			}}},
		},
	}
}

// limits returns the LimitRange that sets default container limits. The LimitRange also has a minimum, to reject a limit of zero, which
// would mean unlimited.
func limits(p v1alpha1.BoundaryParameters) *corev1.LimitRange {
	cpu, mem := v1alpha1.DefaultLimits(p.Caps)
	least := v1alpha1.LeastLimits()
	return &corev1.LimitRange{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "LimitRange"},
		ObjectMeta: meta(p, names.Limits),
		Spec: corev1.LimitRangeSpec{Limits: []corev1.LimitRangeItem{{
			Type: corev1.LimitTypeContainer,
			Min:  corev1.ResourceList{corev1.ResourceCPU: least.CPU, corev1.ResourceMemory: least.Memory},
			Default: corev1.ResourceList{
				corev1.ResourceCPU:    cpu,
				corev1.ResourceMemory: mem,
			},
			DefaultRequest: corev1.ResourceList{
				corev1.ResourceCPU:    *resource.NewMilliQuantity(cpu.MilliValue()/10, resource.DecimalSI),
				corev1.ResourceMemory: *resource.NewQuantity(mem.Value()/4, resource.BinarySI),
			},
		}}},
	}
}

// ingress returns the NetworkPolicy that allows incoming traffic from the same namespace only. Charts add policies to open their own ports.
func ingress(p v1alpha1.BoundaryParameters) *networkingv1.NetworkPolicy {
	return &networkingv1.NetworkPolicy{
		TypeMeta:   metav1.TypeMeta{APIVersion: "networking.k8s.io/v1", Kind: "NetworkPolicy"},
		ObjectMeta: meta(p, ingressPolicy),
		Spec: networkingv1.NetworkPolicySpec{
			PodSelector: metav1.LabelSelector{},
			PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeIngress},
			Ingress: []networkingv1.NetworkPolicyIngressRule{{
				From: []networkingv1.NetworkPolicyPeer{{PodSelector: &metav1.LabelSelector{}}},
			}},
		},
	}
}

// egress returns the NetworkPolicy that allows all destinations except cloud metadata IP addresses. For an isolated environment, the policy
// lists the destinations instead. With an allowlist of hosts, those include neither DNS nor public IP addresses.
func egress(p v1alpha1.BoundaryParameters, ports addressfilter.APIServerPorts) *networkingv1.NetworkPolicy {
	rules := addressfilter.Egress(ports...)
	switch {
	case p.Network.GetEgress() != nil:
		own := networkingv1.NetworkPolicyEgressRule{To: []networkingv1.NetworkPolicyPeer{{PodSelector: &metav1.LabelSelector{}}}}
		rules = append(proxyOf(p).ClientRules(), own)
	case p.Network != nil && p.Network.Isolated:
		rules = addressfilter.IsolatedEgress(p.Network.Allow)
	}
	return &networkingv1.NetworkPolicy{
		TypeMeta:   metav1.TypeMeta{APIVersion: "networking.k8s.io/v1", Kind: "NetworkPolicy"},
		ObjectMeta: meta(p, egressPolicy),
		Spec: networkingv1.NetworkPolicySpec{
			PodSelector: metav1.LabelSelector{},
			PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeEgress},
			Egress:      rules,
		},
	}
}

// deployer returns the ServiceAccount that Helm acts as. Its tokens are requested on demand and never mounted.
func deployer(p v1alpha1.BoundaryParameters) *corev1.ServiceAccount {
	return &corev1.ServiceAccount{
		TypeMeta:                     metav1.TypeMeta{APIVersion: "v1", Kind: "ServiceAccount"},
		ObjectMeta:                   meta(p, names.Deployer),
		AutomountServiceAccountToken: ptr.To(false),
	}
}

func deployerBinding(p v1alpha1.BoundaryParameters) *rbacv1.RoleBinding {
	return binding(p, names.Deployer, deployerRole, []rbacv1.Subject{
		{Kind: rbacv1.ServiceAccountKind, Namespace: p.Namespace, Name: names.Deployer},
	})
}

func ownersBinding(p v1alpha1.BoundaryParameters) *rbacv1.RoleBinding {
	return binding(p, names.Owners, ownerRole, subjects(p.Owners))
}

func binding(p v1alpha1.BoundaryParameters, name, role string, to []rbacv1.Subject) *rbacv1.RoleBinding {
	return &rbacv1.RoleBinding{
		TypeMeta:   metav1.TypeMeta{APIVersion: rbacv1.SchemeGroupVersion.String(), Kind: "RoleBinding"},
		ObjectMeta: meta(p, name),
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role},
		Subjects:   to,
	}
}

func subjects(owners []steading.Subject) []rbacv1.Subject {
	out := make([]rbacv1.Subject, 0, len(owners))
	for _, o := range owners {
		out = append(out, o.RBAC())
	}
	return out
}

// pullSecret returns a copy of the pull Secret with only the key that the kubelet reads.
func pullSecret(p v1alpha1.BoundaryParameters, from *corev1.Secret) *corev1.Secret {
	return &corev1.Secret{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
		ObjectMeta: meta(p, names.PullSecret),
		Type:       corev1.SecretTypeDockerConfigJson,
		Data:       map[string][]byte{corev1.DockerConfigJsonKey: from.Data[corev1.DockerConfigJsonKey]},
	}
}
