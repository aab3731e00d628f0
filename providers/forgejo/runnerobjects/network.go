package runnerobjects

import (
	"encoding/json"
	"fmt"
	"strings"
)

// networkAnnotations are the annotations with which Multus attaches a pod to additional networks, or replaces the pod's default network.
var networkAnnotations = []string{"k8s.v1.cni.cncf.io/networks", "v1.multus-cni.io/default-network"}

// A network is one entry of a Multus annotation.
type network struct {
	Name      string `json:"name"`
	Namespace string `json:"namespace"`
}

// ownNetworks rejects Multus networks outside the job namespace. Such networks belong to other tenants, and Multus allows them unless its
// namespace isolation is enabled.
func ownNetworks(field string, annotations map[string]string, namespace string) error {
	for _, key := range networkAnnotations {
		for _, n := range networksOf(annotations[key]) {
			if n.Namespace != "" && n.Namespace != namespace {
				return refusedNetwork(fmt.Sprintf("%s[%s]", field, key), n)
			}
		}
	}
	return nil
}

func refusedNetwork(field string, n network) error {
	return refused(field, "the network %s is in namespace %s: use a network in the job namespace", n.Name, n.Namespace)
}

// networksOf parses a JSON list or a comma-separated list. It ignores invalid JSON, which Multus rejects.
func networksOf(annotation string) []network {
	if strings.ContainsAny(annotation, `[{"`) {
		var all []network
		if err := json.Unmarshal([]byte(annotation), &all); err != nil {
			return nil
		}
		return all
	}
	var all []network
	for n := range strings.SplitSeq(annotation, ",") {
		all = append(all, networkNamed(n))
	}
	return all
}

// networkNamed parses "namespace/name" or "name".
func networkNamed(name string) network {
	if namespace, name, ok := strings.Cut(strings.TrimSpace(name), "/"); ok {
		return network{Name: name, Namespace: namespace}
	}
	return network{Name: name}
}
