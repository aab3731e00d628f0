package install

// inClass contains the settings that a pod in the namespace acme-gpu must have.
const inClass = "runtimeClassName: gvisor, hostUsers: false, nodeSelector: {example.com/pool: gpu, zone: a}, "

const oneContainer = "containers: [{name: c, image: node}]"

func podIn(namespace, spec string) string {
	return "apiVersion: v1\nkind: Pod\nmetadata: {name: test, namespace: " + namespace + "}\nspec: {" + spec + "}"
}

// workloadInClass returns the manifest of a workload in the namespace acme-gpu with the given pod spec.
func workloadInClass(kind, pod string) string { return workloadIn("acme-gpu", kind, pod) }

func workloadIn(namespace, kind, pod string) string {
	meta := "\nmetadata: {name: test, namespace: " + namespace + "}\nspec: "
	job := "{template: {spec: {restartPolicy: Never, " + pod + "}}}"
	switch kind {
	case "Job":
		return "apiVersion: batch/v1\nkind: Job" + meta + job
	case "CronJob":
		return "apiVersion: batch/v1\nkind: CronJob" + meta + "{schedule: '@daily', jobTemplate: {spec: " + job + "}}"
	}
	return "apiVersion: apps/v1\nkind: " + kind + meta +
		"{selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {" + pod + "}}}"
}

func volumeClaim(namespace, annotations, spec string) string {
	return "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: test, namespace: " + namespace + ", annotations: {" + annotations + "}}\n" +
		"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, " + spec + "}"
}

func attemptsOnPods() map[string]map[string]attempt {
	return map[string]map[string]attempt{
		"refuse-leaving-classes": attemptsOnClasses(), "refuse-entering-classes": attemptsWithoutAClass(),
		"refuse-unlisted-images": attemptsOnImages(),
	}
}

func attemptsWithoutAClass() map[string]attempt {
	const old = "Deployment.apps/v1 acme-plain/old"
	workload := func(kind, pod, want string) attempt {
		return attempt{reason: "A chart makes it.", as: argocd, do: create(workloadIn("acme-plain", kind, pod)), want: want}
	}
	tolerating := func(toleration, want string) attempt {
		return workload("Job", "tolerations: ["+toleration+"], "+oneContainer, want)
	}
	asking := func(limits, want string) attempt {
		return workload("Job", oneContainer+", initContainers: [{name: i, image: node, resources: {limits: {"+limits+"}}}]", want)
	}
	all := map[string]attempt{
		"nothing reserved": {reason: "A platform without classes is as before.", as: argocd,
			do: create(workloadIn("acme-night", "Job", "nodeName: node-0, tolerations: [{operator: Exists}], "+oneContainer))},
		"scaling an older workload": {reason: "It has to be able to stop.", as: argocd, do: change(old, "spec: {replicas: 1}")},
		"changing an older workload": {reason: "It has to leave the nodes.", as: argocd,
			do: change(old, "spec: {template: {spec: {hostname: h}}}"), want: "may not tolerate"},

		"the class's taint":   tolerating("{key: pool, value: gpu, effect: NoSchedule}", "may not tolerate the taint pool=gpu:NoSchedule"),
		"any value":           tolerating("{key: pool, operator: Exists}", "pool=gpu:NoSchedule"),
		"one of any":          tolerating("{key: spot, value: x, effect: NoExecute}", "spot=*:*"),
		"another value":       tolerating("{key: pool, value: shared}", ""),
		"another effect":      tolerating("{key: pool, value: gpu, effect: NoExecute}", ""),
		"another key":         tolerating("{key: arch, operator: Exists}", ""),
		"the class's GPU":     asking("nvidia.com/gpu: 1", "may not request nvidia.com/gpu"),
		"none of it":          asking("nvidia.com/gpu: 0, cpu: 1", ""),
		"another resource":    asking("example.com/fuse: 1", ""),
		"the class's runtime": workload("Job", "runtimeClassName: gvisor, "+oneContainer, "may not set runtimeClassName: gvisor"),
		"another runtime":     workload("Job", "runtimeClassName: runc, "+oneContainer, ""),
		"a named node":        workload("Job", "nodeName: node-0, "+oneContainer, "may not set nodeName"),
	}
	for _, kind := range []string{"CronJob", "Deployment", "Job", "StatefulSet"} {
		all["an ordinary "+kind] = workload(kind, oneContainer, "")
		all[kind+" for any taint"] = workload(kind, "tolerations: [{operator: Exists}], "+oneContainer, "set spec.class")
	}
	return all
}

func attemptsOnClasses() map[string]attempt {
	const old = "Deployment.apps/v1 acme-gpu/old"
	job := func(spec, want string) attempt {
		return attempt{reason: "A chart's program makes it.", as: argocd, do: create(workloadInClass("Job", spec)), want: want}
	}
	tolerating := func(toleration, want string) attempt {
		return job(inClass+"tolerations: ["+toleration+"], "+oneContainer, want)
	}
	asking := func(limits, want string) attempt {
		return job(inClass+oneContainer+", initContainers: [{name: i, image: node, resources: {limits: {cpu: 1, "+limits+"}}}]", want)
	}
	claim := func(annotations, spec, want string) attempt {
		return attempt{reason: "Volumes are of the class too.", as: argocd,
			do: create(volumeClaim("acme-gpu", annotations, spec)), want: want}
	}
	all := map[string]attempt{
		"a pod of the class": {reason: "Kubernetes adds tolerations to it.", as: admin,
			do: create(podIn("acme-gpu", inClass+oneContainer))},
		"a pod without it": {reason: "The policy binds the namespace.", as: admin, do: create(podIn("acme-gpu", oneContainer)),
			want: "a pod in an environment of class gpu has to set runtimeClassName: gvisor"},
		"no class": {reason: "Nothing changes for it.", as: admin,
			do: create(podIn("acme-night", "tolerations: [{operator: Exists}], "+oneContainer))},
		"scaling an older workload": {reason: "It has to be able to stop.", as: argocd, do: change(old, "spec: {replicas: 1}")},
		"changing an older workload": {reason: "It has to take the class.", as: argocd,
			do: change(old, "spec: {template: {spec: {hostname: h}}}"), want: "runtimeClassName"},

		"another runtime": job("runtimeClassName: runc, hostUsers: false, nodeSelector: {example.com/pool: gpu, zone: a}, "+oneContainer,
			"runtimeClassName: gvisor"),
		"the node's users": job("runtimeClassName: gvisor, nodeSelector: {example.com/pool: gpu, zone: a}, "+oneContainer,
			"hostUsers: false"),
		"any node": job("runtimeClassName: gvisor, hostUsers: false, "+oneContainer, "example.com/pool=gpu in its nodeSelector"),
		"another zone": job("runtimeClassName: gvisor, hostUsers: false, nodeSelector: {example.com/pool: gpu, zone: b}, "+oneContainer,
			"zone=a"),
		"a named node": job(inClass+"nodeName: node-0, "+oneContainer, "may not set nodeName"),

		"the class's toleration":   tolerating("{key: pool, value: gpu, effect: NoSchedule}", ""),
		"a narrower toleration":    tolerating("{key: spot, operator: Equal, value: x, effect: NoExecute}", ""),
		"another value":            tolerating("{key: pool, value: system, effect: NoSchedule}", "may not tolerate pool=system:NoSchedule"),
		"any value":                tolerating("{key: pool, operator: Exists, effect: NoSchedule}", "may not tolerate pool=*:NoSchedule"),
		"any effect":               tolerating("{key: pool, value: gpu}", "may not tolerate pool=gpu:*"),
		"any taint":                tolerating("{operator: Exists}", "may not tolerate *=*:*"),
		"the class's GPU":          asking("nvidia.com/gpu: 1", ""),
		"none of another":          asking("amd.com/gpu: 0", ""),
		"another GPU":              asking("amd.com/gpu: 1", "may not request amd.com/gpu"),
		"the class's storage":      claim("", "storageClassName: fast", ""),
		"the default storage":      claim("", "", "a PersistentVolumeClaim in an environment of class gpu has to set storageClassName: fast"),
		"storage by an annotation": claim("volume.beta.kubernetes.io/storage-class: slow", "", "storageClassName: fast"),
	}
	for _, kind := range []string{"CronJob", "Deployment", "Job", "StatefulSet"} {
		all[kind+" of the class"] = attempt{reason: "Charts have them.", as: argocd,
			do: create(workloadInClass(kind, inClass+oneContainer))}
		all[kind+" without it"] = attempt{reason: "Its author is told.", as: argocd,
			do: create(workloadInClass(kind, oneContainer)), want: "runtimeClassName"}
	}
	return all
}

func attemptsOnImages() map[string]attempt {
	const (
		old    = "Pod.v1 acme-listed/old"
		digest = "@sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"
	)
	all := map[string]attempt{
		"not enforced": {reason: "The operator has not asked for it.", as: admin,
			do: create(podIn("acme-night", "containers: [{name: c, image: quay.io/x/y}]"))},
		"an init container": {reason: "It runs too.", as: admin,
			do:   create(podIn("acme-listed", oneContainer+", initContainers: [{name: i, image: quay.io/x/y}]")),
			want: "image quay.io/x/y is not from a registry"},
		"labelling an older pod": {reason: "Controllers have to go on with it.", as: admin, do: change(old, "metadata: {labels: {a: b}}")},
		"another image for an older pod": {reason: "It would start.", as: admin,
			do: change(old, "spec: {containers: [{name: c, image: 'quay.io/x/y:2'}]}"), want: "add it to allowedImages"},
	}
	for image, unlisted := range map[string]string{
		"node:22": "", "docker.io/node": "", "library/node" + digest: "", "ghcr.io/acme/tools:1" + digest: "", "ghcr.io/acme/tools/go": "",
		"localhost:5000/a:1":     "",
		"bitnami/redis:7":        "docker.io/bitnami/redis",
		"ghcr.io/acme/tools2:1":  "ghcr.io/acme/tools2",
		"localhost:50001/a":      "localhost:50001/a",
		"localhost/library/node": "localhost/library/node",
	} {
		a := attempt{reason: "Names are read as docker reads them.", as: admin,
			do: create(podIn("acme-listed", "containers: [{name: c, image: '"+image+"'}]"))}
		if unlisted != "" {
			a.want = "image " + unlisted + " is not from a registry or repository that the operator allows"
		}
		all[image] = a
	}
	return all
}
