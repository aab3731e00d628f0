package figures

import (
	"fmt"
	"strings"
)

const goalPageMiB = 256

// Page holds the measurements of one replica of the login service, whose hosted web UI shows all environments to every user.
type Page struct {
	Circumstances
	People       int `json:"people"`
	Environments int `json:"environments"`
	// MiB is the login service's peak memory while every user had the list open. Changes is the number of environments that changed during
	// that time.
	MiB     float64 `json:"mib"`
	Changes int     `json:"changes"`
	// Pages is the number of pages that were open when the login service first rejected a page. FullMiB is the peak memory until then.
	Pages   int     `json:"pages"`
	FullMiB float64 `json:"fullMiB"`
}

func (p *Page) goals(t *strings.Builder) {
	if p == nil {
		return
	}
	row(t, fmt.Sprintf("hosted web UI: memory with %d users and %d environments", p.People, p.Environments), "<= 256 MiB",
		fmt.Sprintf("%.0f MiB", p.MiB), p.MiB <= goalPageMiB)
	row(t, fmt.Sprintf("hosted web UI: memory at its limit of %d open pages", p.Pages), "<= 256 MiB", fmt.Sprintf("%.0f MiB", p.FullMiB), p.FullMiB <= goalPageMiB)
}

func (p *Page) details(t *strings.Builder) {
	if p != nil {
		fmt.Fprintf(t, "\n## The hosted web UI\n\nEach user has signed in with an invitation, and sees every environment. %d environments change during the run. "+
			"The environments are copies of a running environment's claim, without backups and usage data.\n", p.Changes)
		p.circumstances(t, "1")
	}
}
