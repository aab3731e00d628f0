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
	Means string `json:"means"`
	Do    string `json:"do"`
}

var manual = sync.OnceValue(func() (entries map[string]help) {
	utilruntime.Must(yaml.Unmarshal(docs.Reasons, &entries))
	return entries
})

// helpFor returns a reason's entry as plain text. It is empty for reasons that are not Steading's.
func helpFor(reason string) help {
	h := manual()[reason]
	return help{Means: strings.ReplaceAll(h.Means, "`", ""), Do: strings.ReplaceAll(h.Do, "`", "")}
}
