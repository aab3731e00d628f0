package podsecurity

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
)

// categories is the number of SELinux categories for containers.
const categories = 1024

// Level returns the SELinux level that all pods of an environment share. Without a shared level, each pod gets its own level and relabels
// its volumes at startup, which locks other pods out (bottlerocket-os/bottlerocket#2417). The level is empty on OpenShift, which assigns a
// level to each namespace.
func Level(ns *corev1.Namespace, environment types.UID) string {
	if ns.Annotations["openshift.io/sa.scc.mcs"] != "" {
		return ""
	}
	sum := sha256.Sum256([]byte(environment))
	first := binary.BigEndian.Uint32(sum[:4]) % categories
	second := (first + 1 + binary.BigEndian.Uint32(sum[4:8])%(categories-1)) % categories
	return fmt.Sprintf("s0:c%d,c%d", min(first, second), max(first, second))
}
