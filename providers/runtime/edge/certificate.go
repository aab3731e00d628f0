package edge

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

var requestKind = schema.GroupVersionKind{Group: "cert-manager.io", Version: "v1", Kind: "CertificateRequest"}

// A certificateState is the observed state of an Edge's certificate on the control plane.
type certificateState struct {
	todo    []change
	problem *problem
	// source is the Secret with the certificate, nil while there is none.
	source *corev1.Secret
	// asked is true if a certificate is expected, as when the operator has configured an issuer.
	asked bool
}

// observeCertificate plans changes to the Certificate and reports the progress of issuance. An existing Certificate is retained if the
// operator unsets the issuer, because issuers limit reissuing. No Certificate is requested for a domain that conflicts with another
// environment's domain.
func (e *external) observeCertificate(ctx context.Context, mg *v1alpha1.Edge, services []v1alpha1.ExposedService, taken *problem) (*certificateState, error) {
	p := mg.Spec.ForProvider
	if p.Exposure.Flat() {
		return e.observeShared(ctx, p)
	}
	is := &certificateState{}
	config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, e.control, mg)
	if client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	kind, key := framework.ConfigRef(mg)
	settings := cmp.Or(config.Certificates, &v1alpha1.Certificates{})
	byHTTP := settings.Challenge == v1alpha1.ChallengeHTTP01
	is.asked = config.Certificates != nil && (!byHTTP || onPlatform(mg))
	installed, err := e.addons.Installed(ctx, certificateKind)
	if err != nil {
		return nil, err
	}
	switch {
	case !is.asked && onLocalhost(p):
		is.problem = problemf(steading.ReasonNotExposed, "hostnames under localhost need no certificate")
	case !is.asked && byHTTP:
		is.problem = problemf(steading.ReasonNoCertificate, "the platform gets certificates through HTTP-01 challenges, which work only on the platform's own cluster: give the ingress controller of context %s a certificate for *.%s, and set ingress.wildcardCertificate", p.Context, p.Exposure.Zone)
	case !is.asked && p.Gate.NeedsLogin():
		is.problem = problemf(steading.ReasonNoCertificate, "no certificate issuer is configured, and sign-in needs HTTPS, so the URLs work only if a load balancer has their certificate: "+
			"ask the operator to set spec.certificates.issuerRef of %s %s to a cert-manager issuer%s", kind, key.Name, publicRemedy(p))
	case !is.asked:
		is.problem = problemf(steading.ReasonNoCertificate, "no certificate issuer is configured, so services use plain HTTP: ask the operator to set spec.certificates.issuerRef of %s %s to a cert-manager issuer", kind, key.Name)
	case !installed:
		is.problem = problemf(steading.ReasonOperatorMissing, "cert-manager is not installed on the control plane (kind Certificate of cert-manager.io is not served): ask the operator to install cert-manager, or to remove spec.certificates from %s %s", kind, key.Name)
	case byHTTP && len(services) == 0:
		is.problem = problemf(steading.ReasonNotExposed, "no host is routed, so no certificate is needed")
	}
	if why := refuseName("*."+domainOf(p), "certificate"); why != "" {
		is.problem = first(is.problem, &problem{steading.ReasonNameRefused, why})
	}
	is.problem = first(is.problem, taken)
	if err := e.findSource(ctx, p, is); err != nil || !installed {
		return is, err
	}
	return is, e.compareCertificate(ctx, p, certificate(p, settings, services), is)
}

// observeShared returns the certificate state for hosts that use the ingress controller's certificate, which Steading never reads. It plans
// to delete any Certificate left from an earlier zone.
func (e *external) observeShared(ctx context.Context, p v1alpha1.EdgeParameters) (*certificateState, error) {
	is := &certificateState{asked: true}
	installed, err := e.addons.Installed(ctx, certificateKind)
	if err == nil && installed {
		is.todo, err = e.dropOutside(ctx, p, certificateKind)
	}
	return is, err
}

// findSource finds the Secret that cert-manager wrote.
func (e *external) findSource(ctx context.Context, p v1alpha1.EdgeParameters, is *certificateState) error {
	s, exists, err := ensure.Find(ctx, e.system, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.EdgeNamespace, Name: p.CertificateSecret}})
	if err != nil || !exists {
		return err
	}
	if err := e.ours(ctx, s, p); err != nil {
		pr, err := asProblem(err)
		is.problem = first(is.problem, pr)
		return err
	}
	if len(s.Data[corev1.TLSCertKey]) > 0 && len(s.Data[corev1.TLSPrivateKeyKey]) > 0 {
		is.source = s
	}
	return nil
}

func (e *external) compareCertificate(ctx context.Context, p v1alpha1.EdgeParameters, want *unstructured.Unstructured, is *certificateState) error {
	have, exists, err := ensure.Find(ctx, e.system, want)
	if err != nil {
		return err
	}
	if exists {
		if err := e.ours(ctx, have, p); err != nil {
			pr, err := asProblem(err)
			is.problem = first(is.problem, pr)
			return err
		}
	}
	switch {
	case exists && !is.asked:
		is.problem = nil // Keep the Certificate and report its status.
	case is.problem != nil:
		return nil
	case !exists:
		is.todo = append(is.todo, change{as: e.control, want: want})
		is.problem = issuing
		return nil
	case ensure.Differs(want, have):
		is.todo = append(is.todo, change{as: e.control, want: want, have: have})
		is.problem = issuing
		return nil
	}
	is.problem, err = e.certificateProblem(ctx, p, have, is.source != nil)
	return err
}

// certificateProblem derives a problem from the Certificate's status. It returns nil once the certificate is issued.
func (e *external) certificateProblem(ctx context.Context, p v1alpha1.EdgeParameters, have *unstructured.Unstructured, issued bool) (*problem, error) {
	var ready, ongoing condition
	status, _, _ := unstructured.NestedMap(have.Object, "status")
	for _, c := range conditionsOf(map[string]any{"conditions": status["conditions"]}) {
		switch c.kind {
		case "Ready":
			ready = c
		case "Issuing":
			ongoing = c
		}
	}
	if ready.status == "True" && ready.generation == have.GetGeneration() && issued {
		return nil, nil //nolint:nilnil // Nil means that no problem was found.
	}
	if attempts, _, _ := unstructured.NestedInt64(have.Object, "status", "failedIssuanceAttempts"); attempts > 0 && ongoing.status != "True" {
		return problemf(steading.ReasonIssueFailed, "cert-manager failed to issue the certificate and will retry: %s", ongoing.text()), nil
	}
	if e.fresh(have) {
		return issuing, nil
	}
	if ready.status == "" && ongoing.status == "" {
		return problemf(steading.ReasonIssuing, "cert-manager has not processed %s yet: if this persists, check that cert-manager is running", ensure.Describe(have)), nil
	}
	why, err := e.pending(ctx, p)
	if err != nil {
		return nil, err
	}
	message := "cert-manager is issuing the certificate"
	why = append([]string{ready.text()}, why...)
	if strings.Join(why, "") != "" {
		message += ": " + strings.Join(why, "; ")
	}
	return &problem{steading.ReasonIssuing, message}, nil
}

// pending returns the messages of the latest CertificateRequest and of the ACME challenges.
func (e *external) pending(ctx context.Context, p v1alpha1.EdgeParameters) ([]string, error) {
	var out []string
	requests := &unstructured.UnstructuredList{}
	requests.SetGroupVersionKind(requestKind)
	// The labels select the CertificateRequests too, because cert-manager copies them from the Certificate.
	if err := e.system.List(ctx, requests, client.InNamespace(names.EdgeNamespace), client.MatchingLabels(framework.Labels(p.Identity))); err != nil && !notServed(err) {
		return nil, errors.Wrap(err, "cannot read cert-manager's progress")
	}
	var latest *unstructured.Unstructured
	for i := range requests.Items {
		r := &requests.Items[i]
		if latest == nil || latest.GetCreationTimestamp().Time.Before(r.GetCreationTimestamp().Time) {
			latest = r
		}
	}
	if latest != nil {
		status, _, _ := unstructured.NestedMap(latest.Object, "status")
		for _, c := range conditionsOf(status) {
			if c.kind == "Ready" && c.status == "False" {
				out = append(out, c.text())
			}
		}
	}
	challenges, err := challengesOf(ctx, e.system, domainOf(p))
	for i := range challenges {
		if why, _, _ := unstructured.NestedString(challenges[i].Object, "status", "reason"); why != "" {
			host, _, _ := unstructured.NestedString(challenges[i].Object, "spec", "dnsName")
			out = append(out, fmt.Sprintf("challenge for %s: %s", host, why))
		}
	}
	return out, err
}

// challengesOf lists a domain's ACME Challenges. It matches them by DNS name, because they carry no identity labels.
func challengesOf(ctx context.Context, from client.Reader, domain string) ([]unstructured.Unstructured, error) {
	l := &unstructured.UnstructuredList{}
	l.SetGroupVersionKind(challengeKind)
	err := from.List(ctx, l, client.InNamespace(names.EdgeNamespace))
	if notServed(err) {
		return nil, nil
	}
	if err != nil {
		return nil, errors.Wrap(err, "cannot list cert-manager's challenges")
	}
	var out []unstructured.Unstructured
	for i := range l.Items {
		if challengedDomain(&l.Items[i]) == domain {
			out = append(out, l.Items[i])
		}
	}
	return out, nil
}

// challengedDomain returns the environment's domain that a challenge is for. An HTTP-01 challenge names a host in that domain.
func challengedDomain(challenge *unstructured.Unstructured) string {
	name, _, _ := unstructured.NestedString(challenge.Object, "spec", "dnsName")
	if by, _, _ := unstructured.NestedString(challenge.Object, "spec", "type"); by == "HTTP-01" {
		_, name, _ = strings.Cut(name, ".")
	}
	return name
}

// A condition is a status condition read from an unstructured object.
type condition struct {
	kind, status, reason, message string
	generation                    int64
}

func (c condition) text() string {
	if c.message != "" {
		return c.message
	}
	return c.reason
}

func conditionsOf(status map[string]any) []condition {
	raw, _ := status["conditions"].([]any)
	out := make([]condition, 0, len(raw))
	for _, r := range raw {
		m, ok := r.(map[string]any)
		if !ok {
			continue
		}
		c := condition{}
		c.kind, _ = m["type"].(string)
		c.status, _ = m["status"].(string)
		c.reason, _ = m["reason"].(string)
		c.message, _ = m["message"].(string)
		c.generation, _ = m["observedGeneration"].(int64)
		out = append(out, c)
	}
	return out
}
