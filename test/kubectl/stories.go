package kubectl

import "github.com/steading-dev/steading/test/harness"

var suite = harness.Current

// Shared are the stories that run beside others.
var Shared = harness.Stories{
	testOwnersAndOperatorsRunEnvironmentsOnBothClusters,
	testAnAgentReachesOnlyWhatItMadeOrWasLent,
	testWhyLeadsToTheCause,
	testPlansAndDryRunsChangeNothing,
	testRestartAndDeleteRespectGit,
	testUpAndDown,
	testEachMemberHasABuilder,
	testConnect,
	testUsageIsSummedForOwnersAndOperators,
	testTheReportCanBeReadBeforeAndAfterItIsSent,
	testAnOwnerSeesThatThePluginFits,
}

// Exclusive are the stories that need the platform to themselves.
var Exclusive = harness.Stories{
	testRelay,
}

// Long are the rarer stories that run beside others.
var Long = harness.Stories{
	testAWatchIsAboutTheLastChange,
}
