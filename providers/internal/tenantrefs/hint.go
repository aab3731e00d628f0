package tenantrefs

// KustomizeHint is appended to the message about a missing Secret or ConfigMap. Kustomize appends a hash to the names that it generates,
// and does not update references in claims.
const KustomizeHint = ". If kustomize generates the object, set generatorOptions.disableNameSuffixHash or see docs/use/manifests.md"
