// Package quotaerror recognizes the errors with which a ResourceQuota rejects an object.
//
// It has to read their text: the API server gives them the same status as a denial by RBAC, and a ReplicaSet's condition or a Helm error
// contains only the text.
package quotaerror

import (
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

const exceeded = "exceeded quota"

// Exceeded reports whether a message contains the error for an object that does not fit into a quota.
func Exceeded(message string) bool { return strings.Contains(message, exceeded) }

// Unmeasurable reports whether a message contains the error for an object that does not specify a resource that a quota limits.
func Unmeasurable(message string) bool { return strings.Contains(message, "failed quota") }

// Uncounted reports whether a message contains the transient error of a new quota, whose usage has not been computed yet.
func Uncounted(message string) bool { return strings.Contains(message, "status unknown for quota") }

// Any reports whether a message contains any error of a quota.
func Any(message string) bool {
	return Exceeded(message) || Unmeasurable(message) || Uncounted(message)
}

// An Excess lists the resources in which an object exceeds a quota. The amounts are not parsed, because they may have been redacted.
type Excess struct {
	Requested, Used map[corev1.ResourceName]string
}

// details makes the lists optional, because a message may have been truncated.
var details = regexp.MustCompile(exceeded + `: ([^ ,]+),(?: requested: ([^ ]+)(?: used: ([^ ]+) limited: )?)?`)

// ExcessOf returns the details of the first error in a message that reports the named quota as exceeded, or nil.
func ExcessOf(quota, message string) *Excess {
	for _, m := range details.FindAllStringSubmatch(message, -1) {
		if m[1] == quota {
			return &Excess{Requested: amounts(m[2]), Used: amounts(m[3])}
		}
	}
	return nil
}

func amounts(list string) map[corev1.ResourceName]string {
	all := map[corev1.ResourceName]string{}
	for pair := range strings.SplitSeq(list, ",") {
		if name, amount, ok := strings.Cut(pair, "="); ok {
			all[corev1.ResourceName(name)] = amount
		}
	}
	return all
}
