package figures

import (
	"fmt"
	"strings"
)

const (
	goalBackupSpeed  = 0.95 // of the speed of the tools piped by hand
	goalBackupMemory = 64.0 // MiB
)

// Backups is a volume's way into an S3 server and back.
type Backups struct {
	Circumstances
	MiB   int `json:"mib"`
	Pairs int `json:"pairs"`
	// Out and Back compare the mover with tar, gzip, age and curl.
	Out  Transfer `json:"out"`
	Back Transfer `json:"back"`
	// PeakMiB is the most resident memory of a mover.
	PeakMiB float64 `json:"peakMiB"`
}

// A Transfer is the pair of runs with the median ratio, in seconds.
type Transfer struct {
	Unit   float64 `json:"unit"`
	ByHand float64 `json:"byHand"`
}

// Ratio is the mover's speed, with that by hand as 1.
func (t Transfer) Ratio() float64 { return t.ByHand / t.Unit }

func (b *Backups) goals(t *strings.Builder) {
	if b == nil {
		return
	}
	speed := func(what string, x Transfer) {
		row(t, fmt.Sprintf("%s of %d MiB: speed against tar, gzip, age and curl", what, b.MiB), "≥ 0.95",
			fmt.Sprintf("%.2f (%s against %s)", x.Ratio(), seconds(x.Unit), seconds(x.ByHand)), x.Ratio() >= goalBackupSpeed)
	}
	speed("backup", b.Out)
	speed("restore", b.Back)
	row(t, "memory of the mover meanwhile", "< 64 MiB", fmt.Sprintf("%.0f MiB", b.PeakMiB), b.PeakMiB < goalBackupMemory)
}

func (b *Backups) details(t *strings.Builder) {
	if b != nil {
		t.WriteString("\n## Backups\n")
		b.circumstances(t, fmt.Sprintf("%d pairs", b.Pairs))
	}
}
