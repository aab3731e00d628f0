// Package podsecurity checks pods against the Pod Security Standards, and provides the settings that the providers' pods share.
package podsecurity

import "time"

// NodeTimeout is how long a pod may wait for a node, unless the operator sets another timeout. The cluster autoscaler gives a new node 15
// minutes.
const NodeTimeout = 20 * time.Minute
