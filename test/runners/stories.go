package runners

import "github.com/steading-dev/steading/test/harness"

var suite = harness.Current

// Claims lists the end-to-end test of make test for RunnerPool.
var Claims = harness.Stories{
	testLifeOfAPool,
}

// Shared lists the end-to-end tests that run in parallel with others.
var Shared = harness.Stories{
	testEveryJobGetsARunnerOfItsOwn,
	testAJobRunsInAMachineOnce,
	testTheTokenStaysWhereItIs,
	testADeletedTenantTakesItsPools,
}

// Long lists the less frequently run end-to-end tests that run in parallel with others.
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

// LongExclusive lists the less frequently run end-to-end tests that need exclusive use of the platform.
var LongExclusive = harness.Stories{
	testKubeVirtComesLater,
}
