package faults

import "github.com/steading-dev/steading/test/harness"

var suite = harness.Current

// Exclusive lists the end-to-end tests that need exclusive use of the platform.
var Exclusive = harness.Stories{testOnThePlatform}

// The long tests need exclusive use of the platform. Each list has half the seeds of one scenario.
var (
	LongEarlyAtHome     = harness.Stories{testEarlySeedsOnThePlatform}
	LongLateAtHome      = harness.Stories{testLateSeedsOnThePlatform}
	LongEarlyOnAContext = harness.Stories{testEarlySeedsOnAContext}
	LongLateOnAContext  = harness.Stories{testLateSeedsOnAContext}
)
