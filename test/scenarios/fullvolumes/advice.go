package fullvolumes

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/diskspace"
)

// sizeAdvice matches the setting that enlarges a volume, and the size if the message has one.
var sizeAdvice = regexp.MustCompile(`x-steading\.size (?:of volume (\w+)|at the top of the compose file)(?: to (\d+[MG]i))?`)

// recover follows the advice of the operation and of "why" until no volume is full, and repeats the operation until it has succeeded. It
// enlarges only the volumes that a message names.
func (s *stack) recover(op operation, output string, succeeded bool) {
	enlarged := map[*volume]bool{}
	for deadline := time.Now().Add(recoveryTimeout); time.Now().Before(deadline); time.Sleep(5 * time.Second) {
		why, _ := s.try("why " + environment)
		if s.followAdvice(output+why, enlarged) {
			s.writeComposeFile()
			output, _ = s.try("up") // It may fail because of a volume that no message has named yet.
			continue
		}
		switch {
		case slices.ContainsFunc(s.volumes, s.isNearlyFull):
		case succeeded:
			return
		default:
			output, succeeded = s.try(op.command)
		}
	}
	s.t.Fatalf("the advice has not repaired the environment within %s after %q", recoveryTimeout, op.command)
}

func (s *stack) isNearlyFull(v *volume) bool {
	full, err := v.nearlyFull(s.t.Context())
	s.check(err)
	return full
}

// followAdvice raises the sizes that a text names, and reports whether it has changed any. Advice without a figure counts once for each
// volume, because it stays in the status until the volume has grown.
func (s *stack) followAdvice(text string, enlarged map[*volume]bool) (changed bool) {
	for _, match := range sizeAdvice.FindAllStringSubmatch(strings.Join(strings.Fields(text), " "), -1) {
		v := s.volumes[slices.IndexFunc(s.volumes, func(v *volume) bool { return v.name == cmp.Or(match[1], names.ProjectVolume) })]
		size := v.size
		if match[2] != "" {
			size = new(resource.MustParse(match[2])).Value()
		} else if !enlarged[v] {
			size = diskspace.Larger(v.size)
		}
		if size > v.size {
			v.size = size
			enlarged[v] = true
			changed = true
		}
	}
	return changed
}

func (s *stack) writeComposeFile() {
	text := s.template
	for _, v := range s.volumes {
		text = strings.Replace(text, "SIZE_OF_"+v.name, diskspace.Quantity(v.size), 1)
	}
	s.write("compose.yaml", text)
}
