package figures

import (
	"fmt"
	"strconv"
	"strings"
)

// Builds holds the measurements of up's builds, with a builder that runs on a real node.
type Builds struct {
	Circumstances
	Rounds int      `json:"rounds"`
	Small  Rebuilds `json:"small"`
	Large  Rebuilds `json:"large"`
}

// Rebuilds holds the measurements of rebuilding after one file in the build context has changed.
type Rebuilds struct {
	Files int `json:"files"`
	// Sent is the number of files that the last rebuild sent to the builder.
	Sent int `json:"sent"`
	// Took is the time until the image is pushed. Its baseline is the same up with the local docker.
	Took Latency `json:"took"`
}

func (b *Builds) goals(t *strings.Builder) {
	if b == nil {
		return
	}
	for _, r := range []Rebuilds{b.Small, b.Large} {
		ours, theirs := r.Took.Platform.P50, r.Took.Outside.P50
		row(t, fmt.Sprintf("real node, p50: a build and push after one change among %d files, against the local docker", r.Files), "<= 1 times",
			seconds(ours)+" against "+seconds(theirs), ours <= theirs)
	}
	row(t, "files that the larger build sends to the builder", "1", strconv.Itoa(b.Large.Sent), b.Large.Sent == 1)
}

func (b *Builds) details(t *strings.Builder) {
	if b != nil {
		t.WriteString("\n## Builds on a real node\n")
		b.circumstances(t, fmt.Sprintf("%d of each build", b.Rounds))
	}
}
