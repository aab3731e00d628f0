package webui

import (
	"context"
	"errors"
	"net/http"
	"strings"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/quotaerror"
)

var errReadOnly = errors.New("your role in this tenant does not allow changes: ask one of its owners")

// schemaTerms replaces field paths with the labels of the forms, and removes the type that the API server prints in place of a value.
var schemaTerms = strings.NewReplacer(
	"spec.runtime.image:", "image:", "spec.repository.url:", "repository:", "spec.repository:", "repository:", "spec.size:", "size:",
	` Invalid value: "string":`, "", ` Invalid value: "object":`, "",
)

// createTerms replaces the field paths in a remedy with the fields of the form for a new environment.
var createTerms = strings.NewReplacer(
	"spec.size.cpu", "the CPU cores", "spec.size.memory", "the memory", "spec.size.storage", "the storage", "spec.runtime.image", "the image",
	"set secretRef to a Secret with ssh-privatekey and known_hosts", "enter the HTTPS URL of a public repository instead",
	" or git@git.example.com:acme/shop.git", "",
	"and put a token into the Secret named by secretRef", "because this form can clone only a public repository",
	"a password belongs in the Secret named by secretRef", "this form can clone only a public repository",
)

// explain returns an error message for users. It strips the API server's prefix from the message of a policy or a schema, and replaces an
// RBAC denial with a simple explanation.
func explain(err error) string {
	text := err.Error()
	_, policy, _ := strings.Cut(text, " denied request: ")
	_, schema, _ := strings.Cut(text, " is invalid: ")
	switch {
	case policy != "":
		return policy
	case kerrors.IsInvalid(err) && schema != "":
		return "invalid " + schemaTerms.Replace(schema)
	case kerrors.IsForbidden(err) && !quotaerror.Any(text): // A ResourceQuota rejects with the same status as RBAC.
		return errReadOnly.Error()
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, client.ErrTimeout):
		return "the platform did not respond in time: check the environment's state, and try again"
	default:
		return text
	}
}

// statusOf returns the HTTP status for the result of a change.
func statusOf(err error) int {
	switch {
	case err == nil:
		return http.StatusOK
	case kerrors.IsForbidden(err), errors.Is(err, errReadOnly):
		return http.StatusForbidden
	default:
		return http.StatusConflict
	}
}
