package security

import "github.com/steading-dev/steading/test/harness"

var suite = harness.Current

// Shared are the stories that run beside others.
var Shared = harness.Stories{
	testEscape,
	testVisitorsStayInTheirEnvironment,
	testHostileComponents,
	testComponentValuesStaySecret,
	testNamespaceIsHeldInAsDocumented,
}

// Exclusive are the stories that change the platform's config.
var Exclusive = harness.Stories{
	testContextsReachNoInsides,
	testSecretsStaySecret,
	testGate,
	testRoles,
}

// LongExclusive are the longer stories that need the platform to themselves.
var LongExclusive = harness.Stories{
	testChartsThatExhaust,
	testHostileCharts,
	testChartsLookUpAsTheirDeployer,
	testLeastPower,
	testRolesOneTurnOn,
	testRolesTwoTurnsOn,
	testEscapeLayerByLayer,
}
