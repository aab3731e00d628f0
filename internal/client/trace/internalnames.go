package trace

import (
	"regexp"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

var (
	runtimeContainer = regexp.MustCompile(`\b(failed )?container ` + names.RuntimeContainer + `(:| |$)`)
	workloadRollout  = regexp.MustCompile(`\b(?:Deployment|StatefulSet) (\S+) is rolling out`)
)

// WithoutInternalNames replaces the names of the runtime's container and of workloads in a message about an environment with the names
// that its claim uses. For any other claim, it returns the message unchanged.
func WithoutInternalNames(claim client.Claim, message string) string {
	e, ok := claim.(*steading.Environment)
	if !ok {
		return message
	}
	tenant := client.TenantOf(e)
	message = runtimeContainer.ReplaceAllString(message, "the ${1}runtime$2")
	return workloadRollout.ReplaceAllStringFunc(message, func(found string) string {
		workload := workloadRollout.FindStringSubmatch(found)[1]
		if workload == names.Release(tenant) {
			return "waiting for the runtime"
		}
		return "waiting for " + strings.TrimPrefix(workload, names.ComponentRelease(tenant, ""))
	})
}
