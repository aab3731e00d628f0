package engine

import (
	moby "github.com/moby/moby/client"

	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/hosts"
)

var (
	suite = harness.Current
	host  *hosts.Docker
	// daemon is the host's docker, as somebody on that machine uses it.
	daemon *moby.Client
	// image has the program guest.
	image string
)

// Use gives the stories their host, a client of its daemon, and the guest's image in its registry.
func Use(h *hosts.Docker, client *moby.Client, guestImage string) {
	host = h
	daemon = client
	image = guestImage
}

// Shared are the stories that run beside others.
var Shared = harness.Stories{
	testLifeOfAWorkload,
	testAContainerIsFurnished,
	testChangesOnTheHostAreUndone,
	testFailuresAreExplained,
	testWorkloadsAreConfined,
	testMistakesAreRefused,
	testUsageIsServedAsMetrics,
	testExecutions,
	testAnOperatorEntersAWorkload,
	testOperatorsOpenTheHost,
	testANodeFollowsItsCredentials,
	testEachKindOfConfigAllowsEndpoints,
	testADryRunTakesEachKind,
	testOperatorsNodesNeedNoTLS,
	testAGroupOvercommitsOnlyIfAsked,
	testDrainAndReplace,
	testTheDryRunExample,
	testAnAnonymousVolumeOutlivesItsContainer,
}

// Exclusive are the stories that prune images or stop the provider.
var Exclusive = harness.Stories{
	testDockerConforms,
	testImagesAreBuiltPulledAndPruned,
	testWorkloadsAreAdoptedAfterACrash,
}

// Long are the rarer stories that run beside others.
var Long = harness.Stories{
	testAnOperatorCopiesFilesAndReadsLogs,
	testATakenPortIsExchanged,
	testAContainerGetsItsNetworkBack,
	testATenantsWorkloadRunsOnce,
	testEveryVolumeOfAnImageIsKept,
}

// LongExclusive are the further crashes, and the story that opens the firewall.
var LongExclusive = harness.Stories{
	testTheFirewallConfinesWorkloads,
	testWorkloadsOutliveTheirDaemon,
	testRunsAndGrantsSurviveACrash,
	testProcessesDieWithTheirDaemon,
}
