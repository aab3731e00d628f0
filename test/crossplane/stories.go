package crossplane

import "github.com/steading-dev/steading/test/harness"

var suite = harness.Current

// Shared are the stories that run beside others.
var Shared = harness.Stories{
	testTrace,
}

// Exclusive are the stories that need the platform to themselves.
var Exclusive = harness.Stories{
	testOlderDefinitionHolds,
}

// LongExclusive are the rarer stories that need the platform to themselves.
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
