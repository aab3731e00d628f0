package acceptance

import "github.com/steading-dev/steading/test/harness"

var suite = harness.Current

// Shared are the stories that run beside others, the longest first.
var Shared = harness.Stories{
	testIdle,
	testLife,
	testWorkspacesTakeTurns,
	testWorkspaceOfTheExample,
	testEnvironmentOnAContext,
	testComponent,
	testCommonChart,
	testComponentRollbackLeavesNothing,
	testServicesOfTheExample,
	testDeletionSaysWhatBlocksIt,
	testTenantDeleted,
	testOwnersChange,
	testQuotaRaised,
	testQuotaExceeded,
}

// Exclusive are the stories that need the platform to themselves.
var Exclusive = harness.Stories{
	testEventsOfALife,
	testUpdates,
	testUnschedulable,
	testGPUs,
	testStackFindsANodeWithRoom,
	testEnvironmentExposed,
	testAContextGetsAGate,
	testRoomForOne,
}

// Long are the rarer stories that run beside others.
var Long = harness.Stories{
	testReadyDoesNotGoBack,
	testDeletionAtEveryStage,
	testColumns,
	testPlanned,
	testQuotaLowered,
	testWhatIsInUseIsNotFree,
	testWholeNumbersReachTheChartAsWritten,
	testComponentsStopAndStart,
	testComponentsRefused,
	testComponentsOfOneObject,
	testComponentUpgradeRollsBack,
	testStatefulSetOverQuota,
	testContextSaysWhatIsWrong,
	testTenantRetained,
	testTenantDeletedAtOnce,
	testBoundaryDeletedAlone,
	testEnvironmentOfTheSameName,
}

// LongExclusive are the rarer stories that need the platform to themselves.
var LongExclusive = harness.Stories{
	testEverythingDeletedAtOnce,
	testSandbox,
	testStackOutlivesItsNodes,
	testClassOnAContext,
	testWithoutAClass,
	testAllowedImagesForAllPods,
	testContextComesAndGoes,
	testAContextThatIsGoneForGood,
}

// ExternalSecrets needs the platform to itself too. It stands alone because its controller takes long to build.
var ExternalSecrets = harness.Stories{testContextByExternalSecret}

// Rivals is the long story of admission. It needs the platform to itself, and a provider that holds a lease.
var Rivals = harness.Stories{testRoomForOneOfMany}
