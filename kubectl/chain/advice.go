package chain

import (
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

// adviceFor says in plain text what to do about a reason. It is empty for reasons that are not Steading's.
func adviceFor(reason string) string { return strings.ReplaceAll(manual()[reason].Do, "`", "") }
