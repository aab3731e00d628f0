package chain

import (
	"regexp"
	"strings"
	"sync"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/docs"
)

// help is the manual's entry for a reason.
type help struct {
	Do string `json:"do"`
}

var manual = sync.OnceValue(func() (entries map[string]help) {
	utilruntime.Must(yaml.Unmarshal(docs.Reasons, &entries))
	return entries
})

// emptied finds a field that was changed to {}. Crossplane passes a claim on by server-side apply, which makes null of such an object.
var emptied = regexp.MustCompile(`(spec[.\w]+): Invalid value: "null"`)

// adviceForSync says what to do about Crossplane's error in passing a claim on, if that is known.
func adviceForSync(message string) string {
	if found := emptied.FindStringSubmatch(message); found != nil {
		return "Kubernetes cannot change " + found[1] + " to {}. Keep one of its fields, if only with its default."
	}
	return ""
}

// adviceFor says in plain text what to do about a reason. It is empty for reasons that are not Steading's.
func adviceFor(reason string) string { return strings.ReplaceAll(manual()[reason].Do, "`", "") }
