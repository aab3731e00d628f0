// Package timeout names how long tests wait for what has to happen. A passing test never reaches one of these, so each is generous
// enough for two cores that run three suites. A test that expects a timeout sets its own, or uses a fake clock.
package timeout

import "time"

const (
	// Call is for one request, or one step of a program that runs already.
	Call = 2 * time.Minute
	// Condition is for what a platform does in many steps, and for a command that waits for it. Deleting a tenant takes longest:
	// Kubernetes empties two namespaces in a row, kind by kind, which has taken over three minutes beside two other platforms.
	Condition = 8 * time.Minute
	// Start is for a server, a daemon or an emulated machine to answer.
	Start = 10 * time.Minute
	// Story is for what has to last through a whole story, such as a watch.
	Story = 15 * time.Minute
)
