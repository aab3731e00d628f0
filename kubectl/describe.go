package kubectl

import (
	"errors"
	"fmt"
	"net/url"
	"regexp"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/gate/signinproto"
)

var (
	// policyPreamble matches the prefix that the API server adds to an admission policy's message.
	policyPreamble = regexp.MustCompile(`ValidatingAdmissionPolicy '[^']*' with binding '[^']*' denied request: `)
	// rbacDenial matches the end of the API server's message when RBAC denies a request.
	rbacDenial = regexp.MustCompile(`cannot \w+ resource "[^"]*" in API group "[^"]*" in the namespace "([^"]*)"$`)
)

// describe formats an error in the same way as kubectl.
func describe(err error) string {
	if reason := kerrors.ReasonForError(err); reason != "" {
		message := policyPreamble.ReplaceAllString(err.Error(), "")
		return fmt.Sprintf("Error from server (%s): %s%s", reason, message, roleAdvice(message))
	}
	if refusal, ok := errors.AsType[signinproto.RefusedError](err); ok {
		return "error: " + refusal.Error()
	}
	if failed, ok := err.(*url.Error); ok { //nolint:errorlint // If the url.Error is wrapped, the wrapper has its own explanation.
		return "Unable to connect to the server: " + failed.Err.Error()
	}
	return "error: " + err.Error()
}

// roleAdvice returns an additional line of advice if RBAC denied a request in a tenant's namespace. Unlike the message of an admission
// policy, the RBAC message suggests no remedy.
func roleAdvice(message string) string {
	match := rbacDenial.FindStringSubmatch(message)
	if match == nil {
		return ""
	}
	tenant, ok := names.TenantOf(match[1])
	if !ok {
		return ""
	}
	return fmt.Sprintf("\nYou have no role in the tenant %s that allows this. Ask one of its owners to do it, or ask an operator for another role.", tenant)
}
