// Package trace reads a claim and the resources created for it, as far as the caller's permissions allow, and determines the cause of a
// failure or a wait. The commands status and why, the web UI and the MCP tools all display this model. Its text comes from users and must be escaped.
package trace

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/claimstatus"
	"github.com/steading-dev/steading/internal/client"
)

// A Chain holds the status of one claim and of the resources created for it, down to its pods. Its JSON is the output of status -o json.
type Chain struct {
	Summary
	// Cause is nil if nothing is pending or failing. A ready claim can have a cause, such as a missing certificate.
	Cause  *Cause  `json:"cause,omitempty"`
	Facts  []Fact  `json:"facts,omitempty"`
	Root   Part    `json:"root"`
	Stages []Stage `json:"stages,omitempty"`
	Quota  []Use   `json:"quota,omitempty"`
	// Events holds the latest events, newest first.
	Events []Event `json:"events,omitempty"`
	// Notes explain which information is omitted, and why.
	Notes []string     `json:"notes,omitempty"`
	Claim client.Claim `json:"-"`
	// Services holds the states of an environment's services. They may be newer than the claim's status, which omits the progress of a
	// deployment that finishes quickly.
	Services []steading.ServiceStatus `json:"-"`
	// Backups of an environment, the newest first. Nil if the platform has no backups or the caller may not list them.
	Backups []client.Backup `json:"-"`
	// Problems lists what needs attention besides the cause. Only [Chain.FindProblems] sets it.
	Problems []Problem `json:"-"`
	// Behind is true if the status does not yet reflect the claim's last change. Only [Follow] sets it.
	Behind bool `json:"-"`
	// Anticipated is true if the claim is not ready yet, and [Chain.Anticipate] has derived this chain.
	Anticipated bool `json:"-"`

	// allPods holds an environment's pods, including those that Root omits.
	allPods []*corev1.Pod
}

// State is the overall health of a claim or of a [Part].
type State string

// Values of State. Off means stopped, suspended, only registered, or not requested.
const (
	Good    State = "Good"
	Waiting State = "Waiting"
	Broken  State = "Broken"
	Off     State = "Off"
)

// Urgency returns a number that orders states: Broken is highest, followed by Waiting. It is zero for states that need no attention.
func (s State) Urgency() int {
	switch s {
	case Broken:
		return 2
	case Waiting:
		return 1
	default:
		return 0
	}
}

var marks = map[State]string{Good: "✓", Waiting: "◌", Broken: "✗", Off: "-"}

// Mark returns the symbol that represents the state on a terminal.
func (s State) Mark() string { return marks[s] }

// A Part is a node in the tree of a [Chain], such as a managed resource or a pod. If the caller may not read composites, the parts are the
// claim's conditions and components instead.
type Part struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name"`
	State     State  `json:"state"`
	Reason    string `json:"reason,omitempty"`
	Message   string `json:"message,omitempty"`
	Parts     []Part `json:"parts,omitempty"`
}

// Kinds of parts that are not Kubernetes objects.
const (
	KindCondition = "Condition"
	KindComponent = "Component"
)

// find returns the part of a kind and name at or below p, or nil.
func (p *Part) find(kind, name string) *Part {
	if p.Kind == kind && p.Name == name {
		return p
	}
	for i := range p.Parts {
		if found := p.Parts[i].find(kind, name); found != nil {
			return found
		}
	}
	return nil
}

// A Cause describes what a claim is waiting for, or why it has failed.
type Cause struct {
	State   State  `json:"state"`
	Reason  string `json:"reason,omitempty"`
	Message string `json:"message"`
	Advice  string `json:"advice,omitempty"`
	// Actor can take Action to resolve the cause. Log is nil unless Advice refers to a log of the runtime or of a service.
	Actor  Actor              `json:"actor,omitempty"`
	Action claimstatus.Action `json:"action,omitempty"`
	Log    *Log               `json:"log,omitempty"`
	// Activity describes a wait whose Message names internal objects, or is unspecific. See [Cause.Headline].
	Activity string `json:"activity,omitempty"`
	// Unspecific is true if no part has a message. Message is then the claim's status message, which may be about something else.
	Unspecific bool `json:"-"`
	// Since is when the cause began. It is zero if that is not known.
	Since time.Time `json:"-"`
	// Path lists the parts from the claim down to the part that is the cause. Their Parts fields are empty.
	Path []Part `json:"path"`
}

// A Fact is a name and value for display, such as the running image.
type Fact struct {
	Name  string `json:"name"`
	Value string `json:"value"`
	// URL is an optional http or https link for the value.
	URL string `json:"url,omitempty"`
}

// A Stage is a step of an environment's first start. For an unfinished stage, Seconds is the time elapsed so far.
type Stage struct {
	Name    string `json:"name"`
	Seconds int64  `json:"seconds"`
	Done    bool   `json:"done"`
}

// An Event holds a Kubernetes event of the claim, or of an object in the environment's namespace.
type Event struct {
	Time    time.Time `json:"time"`
	Warning bool      `json:"warning,omitempty"`
	// Object is written as Kind/name.
	Object  string `json:"object"`
	Reason  string `json:"reason"`
	Message string `json:"message"`
	Count   int32  `json:"count"`
}
