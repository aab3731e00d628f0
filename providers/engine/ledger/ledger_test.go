package ledger

import (
	"strconv"
	"sync"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

func key(i int) client.ObjectKey { return client.ObjectKey{Name: strconv.Itoa(i)} }

func TestConcurrentPlacementsDoNotExceedTheCapacity(t *testing.T) {
	l := New(func(string) {})
	var wg sync.WaitGroup
	for i := range 100 {
		wg.Go(func() { l.Place(key(i), Amount{10, 10}, map[string]Amount{"slow": {35, 1000}, "small": {1000, 50}}) })
	}
	wg.Wait()
	if slow, small := len(l.On("slow")), len(l.On("small")); slow != 3 || small != 5 {
		t.Errorf("placed %d and %d, want 3 and 5", slow, small)
	}
}

func TestPlace(t *testing.T) {
	for name, tc := range map[string]struct {
		workload   int
		need       Amount
		capacities map[string]Amount
		want       string
	}{
		"LeastFull":                {2, Amount{1, 1}, map[string]Amount{"a": {10, 10}, "b": {5, 5}}, "b"},
		"ExactFit":                 {2, Amount{4, 4}, map[string]Amount{"a": {10, 10}}, "a"},
		"NoMemory":                 {2, Amount{1, 5}, map[string]Amount{"a": {10, 10}}, ""},
		"GrowsIntoItsOwnRoom":      {1, Amount{10, 10}, map[string]Amount{"a": {10, 10}}, "a"},
		"KeepsWhatIsOvercommitted": {1, Amount{6, 8}, map[string]Amount{"a": {2, 10}}, "a"},
		"AddsNothingToThat":        {1, Amount{7, 6}, map[string]Amount{"a": {2, 10}}, ""},
	} {
		l := New(func(string) {})
		l.Set(key(1), "a", Amount{6, 6})
		if got := l.Place(key(tc.workload), tc.need, tc.capacities); got != tc.want || l.NodeOf(key(1)) != "a" {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
