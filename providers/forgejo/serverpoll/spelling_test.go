package serverpoll

import (
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Different spellings of a URL must identify the same server. Pools that treated one server as two would each create a runner for every
// job.
func TestSameIgnoresDefaultPortsAndTrailingDots(t *testing.T) {
	plain := steading.ForgeOf(steading.ForgejoServer{URL: "https://git.example.com", Scope: steading.ForgejoScope{Organization: "acme"}}, nil)
	for url, want := range map[string]bool{
		"https://git.example.com:443/": true, "https://Git.Example.com.": true, "https://git.example.com.:443": true,
		"https://git.example.com:80": false, "https://git.example.com:8443": false, "http://git.example.com": false,
	} {
		if have := Same(plain, steading.ForgeOf(steading.ForgejoServer{URL: url, Scope: steading.ForgejoScope{Organization: "Acme"}}, nil)); have != want {
			t.Errorf("%s is the same server: %t", url, have)
		}
	}
}
