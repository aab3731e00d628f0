//go:build node

package page

import "github.com/steading-dev/steading/test/harness"

var suite = harness.Current

// Exclusive are the stories that need the platform to themselves.
var Exclusive = harness.Stories{
	testPage,
	testSignIn,
	testHosted,
	testAColleagueGetsIn,
}

// LongExclusive are the rarer stories that need the platform to themselves.
var LongExclusive = harness.Stories{
	testThePageOutlivesTheAPIServer,
}
