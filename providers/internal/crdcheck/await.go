package crdcheck

import (
	"context"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"golang.org/x/time/rate"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// kindsEvery is the interval at which Await polls, and kindsLogInterval the interval at which it logs.
const (
	kindsEvery       = 250 * time.Millisecond
	kindsLogInterval = 10 * time.Second
)

// Discovery lists the kinds of a group and version that the API server serves.
type Discovery interface {
	ServerResourcesForGroupVersion(groupVersion string) (*metav1.APIResourceList, error)
}

// Await waits until the API server serves all the kinds, and periodically logs the missing ones. A provider can start before its CRDs and
// those of the claims are installed. Without Await, its controllers would retry only every ten seconds and terminate the process after two
// minutes.
func Await(ctx context.Context, d Discovery, l logging.Logger, kinds ...schema.GroupVersionKind) error {
	var missing []string
	sometimes := rate.Sometimes{Interval: kindsLogInterval}
	err := wait.PollUntilContextCancel(ctx, kindsEvery, true, func(context.Context) (bool, error) {
		var err error
		if missing, err = missingKinds(d, kinds); err == nil && len(missing) == 0 {
			return true, nil
		}
		sometimes.Do(func() {
			l.Info("Waiting for the API server to serve kinds", "missing", strings.Join(missing, ", "), "error", err)
		})
		return false, nil
	})
	return errors.Wrapf(err, "gave up waiting for the API server to serve %s", strings.Join(missing, ", "))
}

// KindsOf lists a scheme's object kinds in the given group versions.
func KindsOf(s *runtime.Scheme, gvs ...schema.GroupVersion) []schema.GroupVersionKind {
	var kinds []schema.GroupVersionKind
	for _, gv := range gvs {
		for kind, t := range s.KnownTypes(gv) {
			if _, ok := reflect.New(t).Interface().(client.Object); ok {
				kinds = append(kinds, gv.WithKind(kind))
			}
		}
	}
	slices.SortFunc(kinds, func(a, b schema.GroupVersionKind) int { return strings.Compare(a.String(), b.String()) })
	return kinds
}

func missingKinds(d Discovery, kinds []schema.GroupVersionKind) ([]string, error) {
	served := map[schema.GroupVersion]*metav1.APIResourceList{}
	var missing []string
	for _, k := range kinds {
		gv := k.GroupVersion()
		if _, ok := served[gv]; !ok {
			l, err := d.ServerResourcesForGroupVersion(gv.String())
			if err != nil && !kerrors.IsNotFound(err) {
				return nil, errors.Wrapf(err, "cannot discover the kinds of %s", gv)
			}
			if l == nil {
				l = &metav1.APIResourceList{}
			}
			served[gv] = l
		}
		if !slices.ContainsFunc(served[gv].APIResources, func(r metav1.APIResource) bool { return r.Kind == k.Kind }) {
			missing = append(missing, k.GroupKind().String())
		}
	}
	return missing, nil
}
