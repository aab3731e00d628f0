package figures

import (
	"fmt"
	"strings"
)

// Rclone holds a comparison of the backup recipe s3 with rclone copy, on a bucket with many small objects and one large object.
type Rclone struct {
	Circumstances
	Objects  int `json:"objects"`
	LargeMiB int `json:"largeMiB"`
	// In Backup and Restore, the field ByHand holds rclone's time.
	Backup  Transfer `json:"backup"`
	Restore Transfer `json:"restore"`
	// PeakMiB is the peak resident memory of the mover.
	PeakMiB float64 `json:"peakMiB"`
}

func (r *Rclone) goals(t *strings.Builder) {
	if r == nil {
		return
	}
	timed := func(what string, x Transfer) {
		row(t, what+": time against rclone copy", "<= 1",
			fmt.Sprintf("%.2f (%s against %s)", x.Unit/x.ByHand, seconds(x.Unit), seconds(x.ByHand)), x.Unit <= x.ByHand)
	}
	timed(fmt.Sprintf("backup of a bucket with %d objects and one of %d MiB", r.Objects, r.LargeMiB), r.Backup)
	timed("restore of that bucket", r.Restore)
	row(t, "memory of the mover for that bucket", "< 128 MiB", fmt.Sprintf("%.0f MiB", r.PeakMiB), r.PeakMiB < goalBackupMemory)
}
