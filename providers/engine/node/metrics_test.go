package node

import "testing"

func TestCPUTimeDoesNotDecreaseWhenAWorkloadIsDeleted(t *testing.T) {
	use := &nodeUse{}
	for _, scrape := range []map[string]float64{{"a": 10, "b": 100}, {"a": 12, "b": 105}, {"a": 13}, {"a": 1}} {
		use.next()
		for id, cpu := range scrape {
			use.add(id, cpu, 64)
		}
	}
	if use.cpu != 8 || use.memory != 64 {
		t.Errorf("have %v CPU seconds and %v bytes, want 8 and 64", use.cpu, use.memory)
	}
}
