package edge

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// A cleaner deletes an Edge's objects. It selects them by the environment's identity labels, so it also finds objects that were created for
// an earlier zone or service list.
type cleaner struct {
	control client.Client
	system  client.Reader // uncached
	// reach is nil if the environment's cluster was abandoned.
	reach namespaceLookup
}

// leftovers holds the remaining objects of a deleted Edge.
type leftovers struct {
	deletable []change
	// words describes the remaining objects and any read errors, sorted.
	words []string
}

func (l *leftovers) add(as client.Client, obj client.Object) {
	l.describe(obj)
	if obj.GetDeletionTimestamp() == nil {
		l.deletable = append(l.deletable, change{as: as, have: obj})
	}
}

// describe adds a description of obj to l.words, without scheduling its deletion.
func (l *leftovers) describe(obj client.Object) {
	word := ensure.Describe(obj)
	if fs := obj.GetFinalizers(); len(fs) > 0 {
		word += " (finalizers: " + strings.Join(fs, ", ") + ")"
	}
	l.words = append(l.words, word)
}

// String returns the descriptions of at most three leftovers, and the number of further leftovers.
func (l *leftovers) String() string {
	const most = 3
	if len(l.words) <= most {
		return strings.Join(l.words, "; ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(l.words[:most], "; "), len(l.words)-most)
}

// find lists the leftovers on the environment's cluster and on the control plane. A read error counts as a leftover.
func (c *cleaner) find(ctx context.Context, r v1alpha1.EdgeRemainderSpec) *leftovers {
	l := &leftovers{}
	for _, err := range []error{c.findInside(ctx, r, l), c.findOutside(ctx, r, l)} {
		if err != nil {
			l.words = append(l.words, framework.CleanMessage(err.Error()))
		}
	}
	slices.Sort(l.words)
	return l
}

// findInside lists the leftovers in the environment's namespace. It skips a terminating namespace, whose contents Kubernetes deletes.
func (c *cleaner) findInside(ctx context.Context, r v1alpha1.EdgeRemainderSpec, l *leftovers) error {
	if c.reach == nil {
		return nil
	}
	pl, err := c.reach(ctx, clusterclient.NameOf(r.Identity.Tenant, r.Context), r.Namespace)
	if err != nil {
		return err
	}
	if err := findAtGate(ctx, r, pl, l); err != nil {
		return err
	}
	if pl.namespace == nil || pl.namespace.DeletionTimestamp != nil {
		return nil
	}
	if id, _ := framework.IdentityOf(pl.namespace); id != r.Identity {
		return nil // The namespace now belongs to another environment.
	}
	if pl.deployer == nil {
		return errors.Errorf("cannot list the routes in namespace %s: the namespace has no ServiceAccount %s", r.Namespace, names.Deployer)
	}
	for _, kind := range []schema.GroupVersionKind{ingressKind, httpRouteKind, policyKind, secretKind} {
		if err := list(ctx, pl.deployer, kind, r.Namespace, madeInside(r.Identity), func(o client.Object) { l.add(pl.deployer, o) }); err != nil {
			return err
		}
	}
	if _, ok := pl.namespace.Annotations[names.AnnotationHostSuffix]; ok {
		l.deletable = append(l.deletable, annotate(pl, ""))
		l.words = append(l.words, fmt.Sprintf("annotation %s of %s", names.AnnotationHostSuffix, ensure.Describe(pl.namespace)))
	}
	return nil
}

var secretKind = corev1.SchemeGroupVersion.WithKind("Secret")

// findOutside lists the leftovers on the control plane. The certificate's Secret becomes deletable only after the Certificate is gone, or
// cert-manager would reissue the Secret.
func (c *cleaner) findOutside(ctx context.Context, r v1alpha1.EdgeRemainderSpec, l *leftovers) error {
	mine := client.MatchingLabels(framework.Labels(r.Identity))
	certificates := 0
	for _, kind := range []schema.GroupVersionKind{dnsEndpointKind, certificateKind} {
		var unread error
		err := list(ctx, c.system, kind, names.EdgeNamespace, mine, func(o client.Object) {
			if o.GetAnnotations()[annotationPolicy] == v1alpha1.DNSUpsertOnly {
				unread = c.findParked(ctx, o, l)
				return
			}
			l.add(c.control, o)
			if kind == certificateKind {
				certificates++
			}
		})
		if err := errors.Join(err, unread); err != nil {
			return err
		}
	}
	if err := c.findChallenges(ctx, r.Domain, l); err != nil {
		return err
	}
	return list(ctx, c.system, secretKind, names.EdgeNamespace, mine, func(o client.Object) {
		if certificates > 0 {
			l.describe(o)
			return
		}
		l.add(c.control, o)
	})
}

// findChallenges plans to delete the ACME Challenges whose Order is gone. Deleting a Challenge causes cert-manager to remove its DNS
// record. The garbage collector does not delete such Challenges, because cert-manager 1.20 adds the issuer as a second owner. A Challenge
// that still has an Order is only listed, because it may belong to a new environment.
func (c *cleaner) findChallenges(ctx context.Context, domain string, l *leftovers) error {
	challenges, err := challengesOf(ctx, c.system, domain)
	for i := range challenges {
		if challenge := &challenges[i]; metav1.GetControllerOf(challenge) == nil {
			l.add(c.control, challenge)
		} else {
			l.describe(challenge)
		}
	}
	return err
}

// list calls f with the metadata of each matching object. A kind that is not served has no objects.
func list(ctx context.Context, from client.Reader, kind schema.GroupVersionKind, namespace string, which client.MatchingLabels, f func(client.Object)) error {
	l := &metav1.PartialObjectMetadataList{}
	l.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	err := from.List(ctx, l, client.InNamespace(namespace), which)
	if notServed(err) {
		return nil
	}
	if err != nil {
		return errors.Wrapf(err, "cannot list the remaining objects of kind %s in namespace %s", kind.Kind, namespace)
	}
	for i := range l.Items {
		l.Items[i].SetGroupVersionKind(kind)
		f(&l.Items[i])
	}
	return nil
}

// remove deletes the deletable leftovers, continuing after errors.
func (c *cleaner) remove(ctx context.Context, l *leftovers) error {
	var errs []error
	for _, d := range l.deletable {
		errs = append(errs, d.apply(ctx))
	}
	return errors.Join(errs...)
}

// sweep deletes as many leftovers as it can without waiting, and returns the remaining leftovers.
func (c *cleaner) sweep(ctx context.Context, r v1alpha1.EdgeRemainderSpec) (*leftovers, error) {
	// Two rounds are needed, since the certificate's Secret is deleted after the Certificate, and the gate's ConfigMap after its routes.
	for range 2 {
		l := c.find(ctx, r)
		if len(l.deletable) == 0 {
			return l, nil
		}
		if err := c.remove(ctx, l); err != nil {
			return l, err
		}
	}
	return c.find(ctx, r), nil
}
