package crossplane

import "github.com/steading-dev/steading/test/harness"

var suite = harness.Current

// Shared lists the end-to-end tests that run in parallel with others.
var Shared = harness.Stories{
	testTrace,
}

// Exclusive lists the end-to-end tests that need exclusive use of the platform.
var Exclusive = harness.Stories{
	testOlderDefinitionHolds,
}

// LongExclusive lists the less frequently run end-to-end tests that need exclusive use of the platform.
var LongExclusive = harness.Stories{
	testOlderXRDHolds,
	testMissingDefinitionHolds,
	testOlderDefinitionHoldsDeletion,
	testOlderDefinitionOfConfigs,
}

// Extending runs a function and a provider of Crossplane's community, which take minutes to compile.
var Extending = harness.Stories{
	testAnOperatorsOwnClaim,
}
