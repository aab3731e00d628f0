package trace

import (
	"regexp"
	"strings"
	"sync"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/docs"
)

// help holds the documentation's entry for a condition reason. Do is the advice on what to do.
type help struct {
	Do string `json:"do"`
}

var manual = sync.OnceValue(func() (entries map[string]help) {
	utilruntime.Must(yaml.Unmarshal(docs.Reasons, &entries))
	return entries
})

// emptied matches the error for a field that was changed to {}. Crossplane propagates a claim with server-side apply, which turns such an
// object into null.
var emptied = regexp.MustCompile(`(spec[.\w]+): Invalid value: "null"`)

// adviceForSync returns advice for an error that Crossplane reported while propagating a claim, or "" if there is none.
func adviceForSync(message string) string {
	if found := emptied.FindStringSubmatch(message); found != nil {
		return "Kubernetes cannot change " + found[1] + " to {}. Keep at least one of its fields, even if you set it to the default value."
	}
	return ""
}

// adviceFor returns the plain-text advice for a reason, or "" if the reason is not one of Steading's.
func adviceFor(reason string) string { return strings.ReplaceAll(manual()[reason].Do, "`", "") }
