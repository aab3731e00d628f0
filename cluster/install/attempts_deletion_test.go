package install

func attemptsToDelete() map[string]map[string]attempt {
	const prod, dev = "Environment.steading.dev/v1alpha1 tenant-acme/prod", "Environment.steading.dev/v1alpha1 tenant-acme/dev"
	const living = "Namespace.v1 tenant-living"
	return map[string]map[string]attempt{
		"refuse-deleting-protected": {
			"another one":     {reason: "It is not protected.", as: owner, do: remove(dev)},
			"changing it":     {reason: "Only its deletion is refused.", as: owner, do: change(prod, "spec: {state: Stopped}")},
			"protecting":      {reason: "Owners decide.", as: owner, do: change(dev, "metadata: {annotations: {steading.dev/protected: 'true'}}")},
			"lifting it":      {reason: "That is the first of two steps.", as: owner, do: change(prod, "metadata: {annotations: {steading.dev/protected: null}}")},
			"by an owner":     {reason: "It may be a mistake.", as: owner, do: remove(prod), want: "environment prod is protected"},
			"by a prune":      {reason: "As above.", as: argocd, do: remove(prod), want: "in Git if the manifest is managed there"},
			"by an admin":     {reason: "As above.", as: admin, do: remove(prod), want: "is protected"},
			"with its tenant": {reason: "As above.", as: namespaceController, do: remove(prod), want: "is protected"},
			"another word":    {reason: "It would protect nothing.", as: owner, do: change(dev, "metadata: {annotations: {steading.dev/protected: 'True'}}"), want: `"true" or "false"`},
			"a label":         {reason: "As above.", as: owner, do: change(dev, "metadata: {labels: {steading.dev/protected: 'true'}}"), want: "as an annotation"},
		},
		"refuse-deleting-tenant-namespaces": {
			"with its Tenant":     {reason: "The environments are gone by then.", as: provider, do: remove(living)},
			"after its Tenant":    {reason: "Uninstalling does that.", as: admin, do: remove("Namespace.v1 tenant-retained")},
			"with a reason":       {reason: "The operator knows.", as: operator, do: remove("Namespace.v1 tenant-broken")},
			"by an operator":      {reason: "All environments would go.", as: operator, do: remove(living), want: "delete the Tenant first"},
			"by an administrator": {reason: "As above.", as: admin, do: remove(living), want: "namespace tenant-living belongs to a Tenant"},
		},
	}
}
