package termination

import (
	"fmt"
	"regexp"
	"strconv"
)

// A VolumeState describes why a volume rejects writes. Its values complete a sentence about the volume.
type VolumeState string

// Values of VolumeState.
const (
	Full        VolumeState = "is full"
	OutOfInodes VolumeState = "has no free inodes"
	ReadOnly    VolumeState = "is read-only"
)

// A FailedVolume is a volume that rejected writes when the container's command failed. Its text is the container's termination message.
type FailedVolume struct {
	// Path is the volume's mount point in the container.
	Path  string
	State VolumeState
	// Mebibytes is the size of the file system. The message omits the free space, which would change the status at each crash.
	Mebibytes int64
}

func (v FailedVolume) String() string {
	return fmt.Sprintf("the volume at %s %s (its file system has %dMi)", v.Path, v.State, v.Mebibytes)
}

var volumeFormat = regexp.MustCompile(fmt.Sprintf(`^the volume at (/.*) (%s|%s|%s) \(its file system has (\d{1,12})Mi\)$`, Full, OutOfInodes, ReadOnly))

// ParseFailedVolume decodes a termination message, and reports whether it has the format of a [FailedVolume].
func ParseFailedVolume(message string) (FailedVolume, bool) {
	m := volumeFormat.FindStringSubmatch(message)
	if m == nil {
		return FailedVolume{}, false
	}
	size, err := strconv.ParseInt(m[3], 10, 64)
	return FailedVolume{Path: m[1], State: VolumeState(m[2]), Mebibytes: size}, err == nil
}
