package transfer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/internal/stores"
)

// note adds a sentence to the result of a restore, and reports whether it is new.
func (r *run) note(format string, args ...any) bool {
	text := fmt.Sprintf(format, args...)
	if slices.Contains(r.Notes, text) {
		return false
	}
	r.Notes = append(r.Notes, text)
	return true
}

// noteLimits says what the owner has to know about a bundle, although it can be restored.
func (r *run) noteLimits(m bundle.Manifest) {
	for _, o := range m.NotIncluded {
		if o.Reason == string(steading.ReasonServerBroken) {
			r.note("the bundle has no %s, since its server was broken then; an earlier export may have one", o.Name)
		}
	}
	if m.Tenant == r.catalog.Tenant.Tenant && m.Environment == r.claim.Name {
		return
	}
	var moved []string
	for _, a := range m.Artifacts {
		if a.Kind == stores.Volume && a.Component != names.RuntimeContainer && !slices.Contains(moved, a.Component) {
			moved = append(moved, a.Component)
		}
	}
	if len(moved) > 0 {
		r.note("the files of %s were written in another namespace: a server that has its host name in its data, such as RabbitMQ, may not find it",
			strings.Join(moved, ", "))
	}
}
