package doctor

import (
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// checkBackedUp reports the problems of the scheduled backups, and the Tenants that start to be backed up.
func (c cluster) checkBackedUp(ctx context.Context) finding {
	tenants, err := client.List[steading.Tenant](ctx, c.Caller, client.Ref{Resource: client.Tenants, Namespace: names.SystemNamespace})
	if err != nil && !kerrors.IsNotFound(err) {
		return readFailed("Tenants", err)
	}
	return c.withFirstBackups(ctx, evaluateBackedUp(tenants), tenants)
}

// evaluateBackedUp reports each Tenant whose condition BackedUp has a problem. Tenants with the same problem share an entry.
func evaluateBackedUp(tenants []steading.Tenant) finding {
	var (
		problems []string
		affected = map[string][]string{}
		working  int
	)
	for _, t := range tenants {
		condition := t.Status.GetCondition(steading.ConditionBackedUp)
		switch {
		case condition.Status == corev1.ConditionTrue:
			working++
		case condition.Reason != "" && condition.Reason != steading.ReasonNoSchedule:
			problem := strings.TrimSuffix(fmt.Sprintf("(%s): %s", condition.Reason, condition.Message), ": ")
			if affected[problem] == nil {
				problems = append(problems, problem)
			}
			affected[problem] = append(affected[problem], t.Name)
		}
	}
	for i, problem := range problems {
		problems[i] = strings.Join(affected[problem], ", ") + " " + problem
	}
	if working == 0 {
		return warningOr(problems, absent("no tenant has scheduled backups"))
	}
	return warningOr(problems, good("the scheduled backups of %d of %d tenants work, and none reports a problem", working, len(tenants)))
}
