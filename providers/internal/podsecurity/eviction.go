package podsecurity

// NoEvictionAnnotations returns the annotations that keep Karpenter and the Cluster Autoscaler from evicting a pod.
func NoEvictionAnnotations() map[string]string {
	return map[string]string{
		"karpenter.sh/do-not-disrupt":                    "true",
		"cluster-autoscaler.kubernetes.io/safe-to-evict": "false",
	}
}
