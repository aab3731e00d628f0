// Package findings lists the current problems of a tenant. It reads only typed fields and reasons, never the message of a condition.
package findings

import (
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/internal/problem"
)

// AccountKind is the Kind of a [Problem] with a CI invitation. All other problems belong to claims.
const AccountKind = "Account"

// A Key identifies a problem for as long as it lasts, even if its reason changes.
type Key struct {
	Topic problem.Topic `json:"topic"`
	// UID identifies the object that has the problem.
	UID types.UID `json:"uid"`
}

// A Problem is a problem of one object.
type Problem struct {
	Key

	Kind   string               `json:"kind"`
	Name   string               `json:"name"`
	Reason xpv2.ConditionReason `json:"reason,omitempty"`
	// Deadline is set if the problem is an expiry.
	Deadline time.Time `json:"deadline,omitzero"`
	// Requested is true for an expiry that the claim's own spec sets.
	Requested bool `json:"-"`
	// Since is a time since which the problem has certainly lasted, or zero.
	Since time.Time `json:"-"`
}

// A State is the result of the check for a problem.
type State int

// The states of a problem.
const (
	// Solved means that the object was checked, and does not have the problem.
	Solved State = iota
	// Present means that the object has the problem.
	Present
	// Unknown means that the object cannot be checked now, for example because it is stopped or a change is in progress.
	Unknown
	// Obsolete means that the object was deleted, or that the check no longer applies to it.
	Obsolete
)

// Findings holds the results of all checks of a tenant.
type Findings struct {
	Problems []Problem

	// objects holds the default state of each existing object's problems, and topics overrides it for all objects. states overrides both.
	objects map[types.UID]State
	topics  map[problem.Topic]State
	states  map[Key]State
}

func newFindings() *Findings {
	return &Findings{objects: map[types.UID]State{}, topics: map[problem.Topic]State{}, states: map[Key]State{}}
}

// StateOf returns the state of a problem.
func (f *Findings) StateOf(key Key) State {
	if state, ok := f.states[key]; ok {
		return state
	}
	state, exists := f.objects[key.UID]
	if !exists {
		return Obsolete
	}
	return max(state, f.topics[key.Topic])
}

// add records a problem, unless the object already has one with the same topic.
func (f *Findings) add(p Problem) {
	if f.states[p.Key] != Present {
		f.states[p.Key] = Present
		f.Problems = append(f.Problems, p)
	}
}

// mark sets the state of a problem that is not present.
func (f *Findings) mark(key Key, state State) {
	if f.states[key] != Present {
		f.states[key] = state
	}
}
