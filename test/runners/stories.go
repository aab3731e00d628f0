package runners

import "github.com/steading-dev/steading/test/harness"

var suite = harness.Current

// Shared are the stories that run beside others.
var Shared = harness.Stories{
	testEveryJobGetsARunnerOfItsOwn,
	testAJobRunsInAMachineOnce,
	testTheTokenStaysWhereItIs,
	testLifeOfAPool,
	testADeletedTenantTakesItsPools,
}

// Long are the rarer stories that run beside others.
var Long = harness.Stories{
	testANamespaceHasToBeGiven,
	testAnImageThatCannotBePulledFreesItsSlot,
	testDeletingARecordKillsItsRunner,
	testACancelledJobIsStopped,
	testAPoolIsDeletedWhateverIsGone,
	testAServerThatIsDownDecidesNothing,
	testASuspendedPoolMakesNone,
	testTargetedRunnersWaitForTheirTurn,
	testARetainedTenantWaitsForItsPools,
	testAMachineThatDoesNotRunFreesItsSlot,
	testAMachineThatStaysOnIsHalted,
	testAMachineLostWithAJobIsNoSecondChance,
	testAFieldThatKubeVirtDoesNotKnowIsNamed,
	testADeletedPoolWaitsForItsMachines,
	testAQuotaThatRefusesPodsIsNamed,
}

// LongExclusive are the rarer stories that need the platform to themselves.
var LongExclusive = harness.Stories{
	testKubeVirtComesLater,
}
