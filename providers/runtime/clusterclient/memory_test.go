package clusterclient

import (
	"context"
	"net/http"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
)

// The memory limit must also hold if an API server sends an endless series of small objects, in list pages, initial watch events or later
// events.
func TestTheMemoryOfWatchedObjectsIsLimited(t *testing.T) {
	large := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Name: "a", Annotations: map[string]string{"a": strings.Repeat("a", 1<<20)}}}
	const fits = maxKept/(1<<20) - 1 // Each object has a small overhead beyond its annotation.
	cases := map[string]func(t *testing.T, k *informerMemory) (more func()){
		"Pages": func(t *testing.T, k *informerMemory) func() {
			g := &listAccountant{informerMemory: k, from: &toolscache.ListWatch{ListWithContextFunc: func(context.Context, metav1.ListOptions) (runtime.Object, error) {
				return &metav1.PartialObjectMetadataList{ListMeta: metav1.ListMeta{Continue: "more"}, Items: []metav1.PartialObjectMetadata{*large}}, nil
			}}}
			return func() { _, _ = g.list(t.Context(), metav1.ListOptions{Continue: "more"}) }
		},
		"FirstEvents": func(t *testing.T, k *informerMemory) func() {
			from := watch.NewFake()
			g := &listAccountant{informerMemory: k, from: &toolscache.ListWatch{WatchFuncWithContext: func(context.Context, metav1.ListOptions) (watch.Interface, error) { return from, nil }}}
			w, err := g.watch(t.Context(), metav1.ListOptions{SendInitialEvents: new(true)})
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(w.Stop)
			go func() {
				for e := range w.ResultChan() {
					_ = e // Discard the event, whose object a real informer would store.
				}
			}()
			return func() { from.Add(large) }
		},
		"Stored": func(_ *testing.T, k *informerMemory) func() { return func() { k.store(nil, large) } },
	}
	for name, from := range cases {
		t.Run(name, func(t *testing.T) {
			onExcess := make(chan string, 10)
			more := from(t, newInformerMemory(&tenantMemory{}, func(over *ExcessError) { onExcess <- over.Error() }))
			for range fits {
				more()
			}
			select {
			case over := <-onExcess:
				t.Fatalf("%d MiB are too much: %s", fits, over)
			default:
			}
			for range 3 { // An event is counted when the next one is received.
				more()
			}
			select {
			case over := <-onExcess:
				if !strings.Contains(over, "more than 64 MiB") {
					t.Errorf("it is said that %s", over)
				}
			default:
				t.Errorf("%d MiB are kept, and nothing is said", fits+3)
			}
		})
	}
}

// The memory limit is per tenant, because a tenant can point many Contexts at one hostile API server.
func TestATenantsContextsShareOneMemoryLimit(t *testing.T) {
	clusterSet := New()
	for _, name := range []string{"acme-a", "acme-b", "globex-a"} {
		if err := clusterSet.Add(name, Context, &rest.Config{Host: "https://127.0.0.1:1"}); err != nil {
			t.Fatal(err)
		}
	}
	a, b, other := clusterSet.byName["acme-a"], clusterSet.byName["acme-b"], clusterSet.byName["globex-a"]
	most := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{"a": strings.Repeat("a", maxKept/3*2)}}}
	a.memory.store(nil, most)
	other.memory.store(nil, most)
	if a.excess.Load() != nil || other.excess.Load() != nil {
		t.Error("one alone has too much")
	}
	b.memory.store(nil, most)
	if b.excess.Load() == nil {
		t.Error("two together have not")
	}
	a.memory.store(nil, &metav1.PartialObjectMetadata{})
	if a.excess.Load() != nil {
		t.Error("one is stopped for the other")
	}
	a.memory.store(&metav1.PartialObjectMetadata{}, nil)
	b.memory.store(nil, most) // The watches of cluster b have not stopped yet.
	b.memory.giveBack()
	if have, want := a.holdings.stored.Load(), weight(most); have != want {
		t.Errorf("%d bytes are counted of what is gone", have-want)
	}

	reading := func(r *running, much int) (*answerBody, *ExcessError) {
		body := &answerBody{bounded: &bounded{budget: &r.holdings.answers}, body: http.NoBody}
		return body, body.count(make([]byte, much))
	}
	first, over := reading(a, maxAnswers/3*2)
	if over != nil {
		t.Error(over)
	}
	_, over = reading(b, maxAnswers/3*2)
	if over != errConcurrentLimit {
		t.Errorf("two answers together: %v", over)
	}
	if _, over = reading(other, maxAnswers/3*2); over != nil {
		t.Errorf("another tenant: %v", over)
	}
	_ = first.Close()
}
