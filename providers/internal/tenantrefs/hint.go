package tenantrefs

// KustomizeHint ends the message about a missing Secret or ConfigMap. Kustomize appends a hash to the names that it generates, and does
// not know the fields of claims.
const KustomizeHint = ". If kustomize generates it, set generatorOptions.disableNameSuffixHash or see docs/use/manifests.md"
