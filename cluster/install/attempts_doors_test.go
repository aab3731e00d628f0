package install

func attemptsOnDoors() map[string]map[string]attempt {
	const (
		host    = "web.acme-private.services.example.com"
		backend = "Service.v1 acme-private/steading-gate-0123"
		opens   = "would open a port that bypasses sign-in for namespace acme-private"
		kept    = "are reserved for the auth proxy"
		scraper = "{ports: [{port: metrics}], from: [{namespaceSelector: {matchLabels: {scraper: x}}}]}"
	)
	policy := func(namespace, name, rule string) attempt {
		return attempt{as: argocd, do: create("apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: " + name +
			", namespace: " + namespace + "}\nspec: {podSelector: {}, ingress: [" + rule + "]}")}
	}
	door := func(rule, want string) attempt {
		a := policy("acme-private", "test", rule)
		a.want = want
		return a
	}
	named := func(namespace string) string {
		return "apiVersion: v1\nkind: Service\nmetadata: {name: steading-gate-4567, namespace: " + namespace + "}\nspec: {ports: [{port: 80}]}"
	}
	return map[string]map[string]attempt{"refuse-side-doors": {
		"no rule":                      door("", ""),
		"its own pods":                 door("{from: [{podSelector: {}}]}", ""),
		"the gate":                     door("{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: steading-gate}}}]}", ""),
		"everybody":                    door("{ports: [{port: 8080}]}", opens),
		"every namespace":              door("{from: [{podSelector: {}}, {namespaceSelector: {}}]}", opens),
		"a network":                    door("{from: [{ipBlock: {cidr: 10.0.0.0/8}}]}", opens),
		"a chart's metrics":            door(scraper, opens),
		"the runtime's metrics":        policy("acme-private", "acme-devops", scraper),
		"an open port without a login": policy("acme-dev", "test", "{ports: [{port: 8080}]}"),
		"an Ingress": {as: argocd, want: "Ingress test would bypass sign-in", do: create(
			"apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: test, namespace: acme-private}\nspec: {rules: [" + rule(host) + "]}")},
		"an HTTPRoute": {as: argocd, want: "HTTPRoute test would bypass sign-in", do: create(
			"apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: {name: test, namespace: acme-private}\nspec: {hostnames: [" + host + "]}")},
		"the gate's Service by the deployer": {as: deployer, do: create(named("acme-dev"))},
		"the gate's Service by another":      {as: argocd, do: create(named("acme-dev")), want: kept},
		"the gate's Service is changed":      {as: argocd, do: change(backend, "spec: {selector: {app: other}}"), want: kept},
		"the gate's Service is deleted":      {as: argocd, do: remove(backend), want: kept},
	}}
}
