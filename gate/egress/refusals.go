package egress

import (
	"slices"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/egressproto"
)

// refusals counts the refusals of the most recently refused hosts.
type refusals struct {
	mu sync.Mutex
	// newestFirst has at most [steading.MaxRefusals] entries.
	newestFirst []steading.RefusedHost
}

func (r *refusals) add(host string, port int32, reason steading.RefusalReason) {
	refusal := steading.RefusedHost{Host: egressproto.Printable(host), Port: port, Reason: reason, Count: 1, LastAt: metav1.Now()}
	r.mu.Lock()
	defer r.mu.Unlock()
	i := slices.IndexFunc(r.newestFirst, func(old steading.RefusedHost) bool {
		return old.Host == refusal.Host && old.Port == port && old.Reason == reason
	})
	if i >= 0 {
		refusal.Count += r.newestFirst[i].Count
		r.newestFirst = slices.Delete(r.newestFirst, i, i+1)
	}
	r.newestFirst = slices.Insert(r.newestFirst[:min(len(r.newestFirst), steading.MaxRefusals-1)], 0, refusal)
}

func (r *refusals) recent() []steading.RefusedHost {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.newestFirst)
}
