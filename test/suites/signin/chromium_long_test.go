//go:build long

package signin

import (
	"encoding/pem"
	"os"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	chromium "github.com/steading-dev/steading/test/harness/browser"
	"github.com/steading-dev/steading/test/harness/oidc"
	"github.com/steading-dev/steading/test/harness/testlogin"
)

// TestChromiumSignsInToTheWebUIThroughDex opens a link to an environment's page, and expects to arrive there after the sign-in.
func TestChromiumSignsInToTheWebUIThroughDex(t *testing.T) {
	m, l := mode{tenant: "visited", client: "web", userPrefix: names.AccountPrefix, groupsPrefix: names.AccountPrefix}, testlogin.New(t)
	l.Options.Provider = dex.start(t, m.client, l.URL, oidc.Users{"ada": {"developers"}})
	m.exposeDemo(t, l.URL)
	l.Start(t)
	certificate, err := os.ReadFile(dex.certificateFile())
	must(t, err)
	b := chromium.Start(t, authorityOf(t, certificate))
	b.Allow(t, dex.issuer())
	b.Allow(t, dex.upstream)

	b.Open(t, l.URL+"/environments/"+m.tenant+"/demo")
	b.See(t, "a.first", "Sign in")
	b.Eval(t, `setTimeout(() => document.querySelector("a.first").click())`)
	b.Wait(t, `document.readyState == "complete" && document.querySelector("#password")`)
	b.Eval(t, `document.querySelector("#username").focus()`)
	b.Type(t, "ada\t"+oidc.Password+"\r")
	b.See(t, "#account", "ada@example.com")
	b.See(t, "h1", m.tenant+"/demo")
	b.Wait(t, `document.documentElement.dataset.stream == "live"`)
	b.WantAccessible(t)
}

// authorityOf returns the certificate that follows the server's own in a chain.
func authorityOf(t *testing.T, chain []byte) []byte {
	t.Helper()
	_, authority := pem.Decode(chain)
	if len(authority) == 0 {
		t.Fatal("the chain has no CA certificate")
	}
	return authority
}
