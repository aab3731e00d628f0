package workload

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/pull"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

// maxEnvFrom limits the total size, in bytes, of the names and values that envFrom yields.
const maxEnvFrom = 256 << 10

// sources holds a workload's environment variables, and the content of its files by path.
type sources struct{ env, files map[string]string }

// prepare reads the workload's variables and files from Secrets and ConfigMaps, and pulls its images, if the next step needs them. An
// outdated container keeps running in the meantime.
func (e *external) prepare(ctx context.Context, w *v1alpha1.Workload) (err error) {
	if next := e.want.next(e.have); (next != create && next != start) || !manages(w) {
		return nil
	}
	e.RequeueAfter(retry)
	if lost := w.Status.AtProvider.Lost; lost != "" {
		return &waitError{v1alpha1.ReasonVolumeLost, lost} // Skip CleanMessage: the UID in a volume's name must stay.
	}
	if e.want.sources, err = e.readSources(ctx, w); err != nil {
		return err
	}
	if e.want.next(e.have) == start && !e.have.StartedAt.IsZero() {
		return nil
	}
	for _, image := range pull.ImagesOf(w) {
		r := pull.Request{For: client.ObjectKeyFromObject(w), Node: e.node.Name, Image: image}
		if e.want.next(e.have) == create && resolvesTag(w, image) {
			r.Refresh = fmt.Sprint(w.UID, "/", w.Generation)
		}
		if err := e.pulls.Ensure(ctx, e.engine, r, func() (engine.Logins, error) { return e.logins(ctx, w) }); errors.Is(err, pull.ErrInProgress) {
			return waiting(v1alpha1.ReasonPulling, "%s", err)
		} else if err != nil {
			return waiting(steading.ReasonImagePull, "%s", explainPull(w, image, err))
		}
	}
	return e.pin(ctx, w)
}

// logins returns the registry logins for a workload's images. It includes the operator's logins only for the operator's own workloads.
// Otherwise a tenant could pull any of the operator's private images by naming it.
func (e *external) logins(ctx context.Context, w *v1alpha1.Workload) (engine.Logins, error) {
	secrets := w.Spec.ForProvider.PullSecrets
	if w.Namespace == names.SystemNamespace && w.Spec.ForProvider.Environment == nil {
		secrets = append([]string{e.config.RegistrySecret}, secrets...)
	}
	return pull.Logins(ctx, e.uncached, w.Namespace, secrets...)
}

func (e *external) readSources(ctx context.Context, w *v1alpha1.Workload) (_ *sources, err error) {
	p, s := w.Spec.ForProvider, &sources{env: map[string]string{}, files: map[string]string{}}
	largest, most := "", 0
	for _, from := range p.EnvFrom {
		values, err := e.read(ctx, w, from)
		if err != nil {
			return nil, err
		}
		if size := sizeOf(values); size > most {
			largest, most = from.Kind+" "+from.Name, size
		}
		maps.Copy(s.env, values)
	}
	if sizeOf(s.env) > maxEnvFrom {
		return nil, waiting(v1alpha1.ReasonSourceMissing, "envFrom loads more than 256 KiB from Secrets and ConfigMaps; the largest is %s: reduce their size", largest)
	}
	for _, v := range p.Env {
		if s.env[v.Name], err = e.valueOf(ctx, w, v.Value, v.SecretKeyRef); err != nil {
			return nil, err
		}
	}
	for _, name := range slices.Sorted(maps.Keys(s.env)) {
		if strings.ContainsRune(s.env[name], 0) { // Reject it here: the node's error would quote the value.
			return nil, waiting(v1alpha1.ReasonSourceMissing, "variable %s has a NUL byte: pass it as a file", name)
		}
	}
	for _, f := range p.Files {
		if s.files[f.Path], err = e.valueOf(ctx, w, f.Content, f.SecretKeyRef); err != nil {
			return nil, err
		}
	}
	return s, nil
}

func sizeOf(env map[string]string) (size int) {
	for name, value := range env {
		size += len(name) + len(value)
	}
	return size
}

func (e *external) valueOf(ctx context.Context, w *v1alpha1.Workload, literal string, ref *v1alpha1.SecretKey) (string, error) {
	if ref == nil {
		return literal, nil
	}
	values, err := e.read(ctx, w, v1alpha1.EnvSource{Kind: "Secret", Name: ref.Name})
	value, ok := values[ref.Key]
	if err == nil && !ok {
		err = waiting(v1alpha1.ReasonSourceMissing, "Secret %s has no key %s: add it", ref.Name, ref.Key)
	}
	return value, err
}

// read returns the values of a Secret or ConfigMap. For an environment, it reads them from the tenant's namespace.
func (e *external) read(ctx context.Context, w *v1alpha1.Workload, from v1alpha1.EnvSource) (map[string]string, error) {
	key := client.ObjectKey{Namespace: w.Namespace, Name: from.Name}
	if environment := w.Spec.ForProvider.Environment; environment != nil {
		key.Namespace = environment.Claim.Namespace
	}
	secret, settings := &corev1.Secret{}, &corev1.ConfigMap{}
	err := e.uncached.Get(ctx, key, map[string]client.Object{"Secret": secret, "ConfigMap": settings}[from.Kind])
	if kerrors.IsNotFound(err) {
		return nil, waiting(v1alpha1.ReasonSourceMissing, "%s %s does not exist: create it"+tenantrefs.KustomizeHint, from.Kind, key)
	}
	values := map[string]string{}
	maps.Copy(values, settings.Data)
	for name, value := range secret.Data {
		values[name] = string(value)
	}
	return values, errors.Wrapf(err, "cannot read %s %s", from.Kind, key)
}
