package acceptance

import "github.com/steading-dev/steading/test/harness"

var suite = harness.Current

// Claims lists the end-to-end tests of make test: one each for Environment, Context and Tenant.
var Claims = harness.Stories{
	testEnvironmentLifecycle,
	testEnvironmentOnAContext,
	testTenantDeleted,
}

// Shared lists the end-to-end tests that run in parallel with others, the longest first.
var Shared = harness.Stories{
	testIdle,
	testAStoppedEnvironmentReleasesItsQuota,
	testWorkspaceOfTheExample,
	testComponent,
	testCommonChart,
	testComponentRollbackLeavesNothing,
	testServicesOfTheExample,
	testDeletionReportsItsBlocker,
	testOwnersChange,
	testQuotaRaised,
	testQuotaExceeded,
}

// Exclusive lists the end-to-end tests that need exclusive use of the platform.
var Exclusive = harness.Stories{
	testEachTransitionRecordsOneEvent,
	testEnvironmentExposed,
	testAContextGetsAGate,
	testOnlyOneConcurrentClaimIsAdmitted,
}

// Long lists the less frequently run end-to-end tests that run in parallel with others.
var Long = harness.Stories{
	testConditionsDoNotFlapDuringABurst,
	testDeletionAtEveryStage,
	testColumns,
	testPlanned,
	testQuotaLowered,
	testStorageInUseCountsAfterAShrink,
	testWholeNumbersReachTheChartAsWritten,
	testComponentsStopAndStart,
	testComponentsRefused,
	testComponentsConflictOverAnObject,
	testComponentUpgradeRollsBack,
	testStatefulSetOverQuota,
	testContextReportsEachMisconfiguration,
	testTenantRetained,
	testTenantDeletedAtOnce,
	testBoundaryDeletedAlone,
	testEnvironmentOfTheSameName,
}

// LongExclusive lists the less frequently run end-to-end tests that need exclusive use of the platform.
var LongExclusive = harness.Stories{
	testEverythingDeletedAtOnce,
	testSandbox,
	testStackOutlivesItsNodes,
	testClassOnAContext,
	testWithoutAClass,
	testAllowedImagesForAllPods,
	testContextOutageAndRecovery,
	testALostContextCanBeAbandoned,
}

// LongScheduling lists the long tests of when and where pods are scheduled. They need exclusive use of the platform.
var LongScheduling = harness.Stories{
	testUpdates,
	testUnschedulable,
	testGPUs,
	testStackFindsANodeWithRoom,
}

// ExternalSecrets lists the External Secrets test, which needs exclusive use of the platform. It is a separate list because the External
// Secrets controller is slow to build.
var ExternalSecrets = harness.Stories{testContextByExternalSecret}

// Rivals is the long admission test. It needs exclusive use of the platform, and a provider that holds a lease.
var Rivals = harness.Stories{testConcurrentAdmissionWithEachLimitAndFault}
