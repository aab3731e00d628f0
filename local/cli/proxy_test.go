package cli

import (
	"net/url"
	"os"
	"os/exec"
	"strings"
	"testing"

	"golang.org/x/net/http/httpproxy"
)

// setProxy sets the proxy variables. The tests only evaluate them, and connect to nothing.
func setProxy(t *testing.T, proxy string) {
	t.Helper()
	for name, value := range map[string]string{"HTTP_PROXY": "", "HTTPS_PROXY": "", "http_proxy": proxy, "https_proxy": proxy, "NO_PROXY": "", "no_proxy": "corp.example"} {
		t.Setenv(name, value)
	}
}

func wantDirect(t *testing.T, noProxy string, want map[string]bool) {
	t.Helper()
	config := httpproxy.FromEnvironment()
	config.NoProxy = noProxy
	for host, direct := range want {
		proxy, err := config.ProxyFunc()(&url.URL{Scheme: "https", Host: host})
		if err != nil || (proxy == nil) != direct {
			t.Errorf("with NO_PROXY=%s, %s uses the proxy %v (%v)", noProxy, host, proxy, err)
		}
	}
}

func TestTheSupervisorReachesTheNodeWithoutTheProxy(t *testing.T) {
	setProxy(t, "http://127.0.0.1:1")
	bypassProxy()
	wantDirect(t, os.Getenv("NO_PROXY"), map[string]bool{
		"10.180.255.1:5000": true, "10.249.255.2:10256": true, "web.globex-hello.localhost": true, "git.corp.example": true,
		"10.250.0.1": false, "registry.example": false,
	})
}

func TestThePrintedExportsBypassTheProxyOnlyForThePlatform(t *testing.T) {
	setProxy(t, "http://127.0.0.1:1")
	script := strings.Join(proxyExports("10.181.255.1:5000"), "\n") + "\n" + `test "$no_proxy" = "$NO_PROXY" && printf %s "$NO_PROXY"`
	out, err := exec.Command("sh", "-euc", script).Output()
	if err != nil {
		t.Fatal(err)
	}
	wantDirect(t, string(out), map[string]bool{
		"10.181.255.1:6443": true, "10.181.0.7": true, "web.globex-hello.localhost": true, "git.corp.example": true, "10.180.255.1": false,
	})
	if !strings.Contains(string(out), ",127.0.0.1,") {
		t.Errorf("with NO_PROXY=%s, curl uses the proxy for the web UI", out)
	}

	setProxy(t, "")
	if got := proxyExports("10.181.255.1:5000"); got != nil {
		t.Errorf("without a proxy, got %q", got)
	}
}
