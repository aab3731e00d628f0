//go:build node

package page

import "github.com/steading-dev/steading/test/harness"

var suite = harness.Current

// Exclusive lists the end-to-end tests that need exclusive use of the platform.
var Exclusive = harness.Stories{
	testWebUI,
	testSignIn,
	testHostedWebUI,
}

// LongExclusive lists the less frequently run end-to-end tests that need exclusive use of the platform.
var LongExclusive = harness.Stories{
	testAColleagueSignsIn,
	testTheWebUISurvivesAnAPIServerOutage,
	testAMemberCreatesAndDeletesInTheWebUI,
	testAMemberFreesQuotaForABlockedStart,
	testAnOpenPageRecoversFromInterruptions,
}
