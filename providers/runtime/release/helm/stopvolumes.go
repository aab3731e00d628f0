package helm

import (
	"errors"

	"helm.sh/helm/v3/pkg/kube"
)

// stoppedWith reports whether a deployment with the given labels stops a release that is running, or whose last attempt to start failed.
func (o origin) stoppedWith(labels map[string]string) bool {
	return stoppedBy(labels) && o.succeeded != nil && (!stoppedBy(o.succeeded.Labels) || !stoppedBy(o.last.Labels))
}

// tryVolumeChanges applies each PersistentVolumeClaim of a stop separately, and returns these objects so that the caller can
// leave them out of the update.
//
// It ignores a rejection by the API server. A stop deploys the whole spec, which may still contain a volume that exceeds the quota or
// cannot be expanded. That volume must not keep the pods running. The next deployment applies the volume again, and reports the rejection.
func (c kubeClient) tryVolumeChanges(original, target kube.ResourceList) (tried kube.ResourceList, _ error) {
	for _, now := range target {
		if now.Mapping.GroupVersionKind.Kind != kindClaim {
			continue
		}
		one := kube.ResourceList{now}
		_, err := c.Client.Update(original.Intersect(one), one, false)
		if errors.As(c.helm.failures.classify(err), new(*transientError)) {
			return nil, err
		}
		tried = append(tried, now)
	}
	return tried, nil
}
