package gitops

import (
	"errors"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A RejectedError rejects a write that conflicts with git. The user can override it, but a coding agent and the web UI cannot.
type RejectedError struct {
	cause, remedy string
	// diff is the change to commit, or "".
	diff string
}

func (e *RejectedError) Error() string { return e.cause + ": " + e.remedy }

// IsRejected reports whether err is a [RejectedError].
func IsRejected(err error) bool { return errors.As(err, new(*RejectedError)) }

// SuggestForce adds the flag --force to the remedy of a [RejectedError]. It returns any other error unchanged.
func SuggestForce(err error) error {
	var rejected *RejectedError
	switch {
	case !errors.As(err, &rejected):
		return err
	case rejected.diff == "":
		return fmt.Errorf("%w, or pass --force", err)
	default:
		return fmt.Errorf("%w, or pass --force:\n\n%s", err, rejected.diff)
	}
}

// CheckDelete rejects the deletion of a claim that git manages, unless the deletion has already begun.
func CheckDelete(claim metav1.Object) error {
	tool := ToolOf(claim)
	if tool == None || claim.GetDeletionTimestamp() != nil {
		return nil
	}
	return &RejectedError{cause: fmt.Sprintf("it is managed in git, and %s would recreate it without its data", tool), remedy: "remove it from git"}
}

// CheckState rejects a change of spec.state if git sets that field.
func CheckState(claim metav1.Object, from, to string) error {
	with := func(state string) map[string]any { return map[string]any{"spec": map[string]any{"state": state}} }
	if len(Undone(claim, with(from), with(to))) == 0 {
		return nil
	}
	return &RejectedError{
		cause:  fmt.Sprintf("spec.state is managed in git, and %s would undo the change", ToolOf(claim)),
		remedy: "commit the change",
		diff:   fmt.Sprintf(" spec:\n-  state: %s\n+  state: %s", from, to),
	}
}

// CheckTransfer rejects a change of spec.person if git manages the claim. Even if the manifest omits that field, it may reference Secrets
// that the new user must not use.
func CheckTransfer(claim metav1.Object) error {
	tool := ToolOf(claim)
	if tool == None {
		return nil
	}
	return &RejectedError{cause: fmt.Sprintf("it is managed in git, and %s would undo the transfer or fail to sync", tool), remedy: "set spec.person in git"}
}

// CheckUpdate applies [CheckState] and [CheckTransfer] to an update. before and after are decoded JSON of the claim.
func CheckUpdate(claim metav1.Object, before, after map[string]any) error {
	spec := func(object map[string]any, name string) string {
		value, _ := field(object["spec"], name).(string)
		return value
	}
	if spec(before, "person") != spec(after, "person") {
		return CheckTransfer(claim)
	}
	return CheckState(claim, spec(before, "state"), spec(after, "state"))
}

// Warning returns a warning that names the changes to make in git, or "" if a sync would undo nothing.
func Warning(claim metav1.Object, before, after map[string]any) string {
	var steps []string
	for _, c := range Undone(claim, before, after) {
		steps = append(steps, c.String())
	}
	if len(steps) == 0 {
		return ""
	}
	return fmt.Sprintf("%s manages %s, and its next sync will undo this change. Make the change in git too: %s", ToolOf(claim), claim.GetName(), strings.Join(steps, "; "))
}
