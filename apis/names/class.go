package names

// Labels and annotations of an environment's namespace, which the admission policies for pods read. List values are separated by commas.
const (
	// LabelClass names the environment's class.
	LabelClass = "steading.dev/class"
	// AnnotationRuntimeClass names the RuntimeClass of every pod.
	AnnotationRuntimeClass = "steading.dev/runtime-class"
	// AnnotationUserNamespace is "true" if every pod has hostUsers: false.
	AnnotationUserNamespace = "steading.dev/user-namespace"
	// AnnotationNodeSelector lists the labels that every pod selects, each as key=value.
	AnnotationNodeSelector = "steading.dev/node-selector"
	// AnnotationTolerations lists the taints that pods may tolerate, each as key=value:effect. An asterisk is a wildcard.
	AnnotationTolerations = "steading.dev/tolerations"
	// AnnotationStorageClass names the StorageClass of every volume.
	AnnotationStorageClass = "steading.dev/storage-class"
	// AnnotationExtendedResources lists the extended resources that pods may request.
	AnnotationExtendedResources = "steading.dev/extended-resources"
	// AnnotationReservedTaints lists the taints that pods without a class may not tolerate, each as key=value:effect.
	AnnotationReservedTaints = "steading.dev/reserved-taints"
	// AnnotationReservedRuntimeClasses lists the RuntimeClasses that pods without a class may not name.
	AnnotationReservedRuntimeClasses = "steading.dev/reserved-runtime-classes"
	// AnnotationReservedResources lists the extended resources that pods without a class may not request.
	AnnotationReservedResources = "steading.dev/reserved-resources"
	// AnnotationAllowedImages lists the registries, paths and repositories of the images that pods may run.
	AnnotationAllowedImages = "steading.dev/allowed-images"
)
