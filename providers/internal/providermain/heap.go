package providermain

import (
	"os"
	"runtime/debug"
)

// heapGrowth is the providers' GOGC. Their heap is mostly long-lived caches, so Go's default of 100 would double it for little
// gain. The price is twice as many collections.
const heapGrowth = 50

// keepHeapSmall applies heapGrowth unless GOGC is set.
func keepHeapSmall() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(heapGrowth)
	}
}
