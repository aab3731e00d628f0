package figures

import (
	"fmt"
	"strings"
)

// A Night holds the measurements of the scheduled backups of many environments that are due at the same minute.
type Night struct {
	Circumstances
	Environments int `json:"environments"`
	// Seconds is the time from the scheduled minute until all backups are verified and all environments have resumed.
	Seconds float64 `json:"seconds"`
	// MedianPause and LongestPause are the pauses that the exports report, in seconds.
	MedianPause  int64 `json:"medianPause"`
	LongestPause int64 `json:"longestPause"`
	// Backup, Runtime and Crossplane are the requests per environment of provider-backup, provider-runtime and Crossplane, excluding
	// watches. Runtime includes the requests of the deployer ServiceAccounts.
	Backup     float64 `json:"backupRequests"`
	Runtime    float64 `json:"runtimeRequests"`
	Crossplane float64 `json:"crossplaneRequests"`
	// ProviderMiB is provider-backup's memory at the end.
	ProviderMiB float64 `json:"providerMiB"`
}

func (n *Night) details(t *strings.Builder) {
	if n == nil {
		return
	}
	fmt.Fprintf(t, "\n## Scheduled backups of %d environments\n\n", n.Environments)
	t.WriteString("All backups are due in the same minute, and four run at a time. Each environment has a home with 1 MiB and simulated pods, so the figures show the\n" +
		"platform's own cost. Requests exclude watches and Kubernetes' controllers. `BENCHFLAGS=--only=night` measures it.\n\n| what | measured |\n|---|---|\n")
	fmt.Fprintf(t, "| time until all backups are verified and all environments have resumed | %.0f s |\n", n.Seconds)
	fmt.Fprintf(t, "| pause of one environment | median %d s, at most %d s |\n", n.MedianPause, n.LongestPause)
	fmt.Fprintf(t, "| API requests for each environment | %.0f (provider-backup %.0f, provider-runtime %.0f, Crossplane %.0f) |\n",
		n.Backup+n.Runtime+n.Crossplane, n.Backup, n.Runtime, n.Crossplane)
	fmt.Fprintf(t, "| memory of provider-backup at the end | %.0f MiB |\n", n.ProviderMiB)
	n.circumstances(t, "1")
}
