package mover

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"unicode"

	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/volumearchive"
)

// Reasons why a backup pod fails.
const (
	StoreUnreachable = "StoreUnreachable"
	StoreRefused     = "StoreRefused"
	TooLarge         = "TooLarge"
	LoginFailed      = "LoginFailed"
	CommandFailed    = "CommandFailed"
	BundleDamaged    = string(bundle.BundleDamaged)
	InvalidOrder     = "InvalidOrder"
	DoesNotFit       = "DoesNotFit"
	DatabaseLocked   = "DatabaseLocked"
	DumpInexact      = "DumpInexact"
)

var reasons = []string{"", StoreUnreachable, StoreRefused, TooLarge, LoginFailed, CommandFailed, BundleDamaged, InvalidOrder, DoesNotFit, DatabaseLocked, DumpInexact}

// maxMessage keeps a report within the 4096 bytes of a termination message, however JSON escapes it.
const maxMessage = 600

// A Report describes a backup pod's progress. If neither Done nor Reason is set, the pod is still running.
type Report struct {
	// Done is true if the backup pod has succeeded.
	Done bool `json:"done"`
	// DataSize is the number of bytes before compression. Size is the number of bytes of the age file.
	DataSize int64 `json:"dataSize"`
	Size     int64 `json:"size"`
	// Total is the approximate DataSize at which the copy of a volume ends. It is zero while it is unknown.
	Total int64 `json:"total,omitempty"`
	// SHA256 is the digest of a dump's age file.
	SHA256  string `json:"sha256,omitempty"`
	Reason  string `json:"reason,omitempty"`
	Message string `json:"message,omitempty"`
	// Changed is true if a restore has begun, so the old data may be gone.
	Changed bool `json:"changed,omitempty"`
	// Damaged is true if the database server's existing data caused the failure, so a retry with empty volumes may succeed.
	Damaged bool `json:"damaged,omitempty"`
	// Incomplete is true if a restore has loaded everything except the statements that Message lists.
	Incomplete bool `json:"incomplete,omitempty"`
	// OutOfSpace is true if the failure is caused by a volume that is too small.
	OutOfSpace bool `json:"outOfSpace,omitempty"`
	// FileSystemSize is the size in bytes of the file system of the order's volume. It is zero if it is unknown.
	FileSystemSize int64 `json:"fileSystemSize,omitempty"`
	// TrialFailed is true if a dump has failed in its test of the bucket, before it read any data.
	TrialFailed bool `json:"trialFailed,omitempty"`
	// Stage is the dump's progress with respect to the pause.
	Stage Stage `json:"stage,omitempty"`
	// Volume describes a finished dump.
	Volume VolumeReport `json:"volume,omitzero"`
	// OwnersLost is true if a restore could not set the ownership of files.
	OwnersLost bool `json:"ownersLost,omitempty"`
	// Suffix was appended to the name of a path that was restored next to the existing one.
	Suffix string `json:"suffix,omitempty"`
}

// A Stage describes what a dump needs from the environment.
type Stage string

const (
	// Waiting means that the dump needs the environment to be paused now.
	Waiting Stage = "Waiting"
	// Restless means that the dump waits for the signal [Stopped], because files change even though the environment is frozen.
	Restless Stage = "Restless"
	// Untracked means that the dump waits for the signal [Stopped], because the file system does not reveal every change.
	Untracked Stage = "Untracked"
	// Fixed means that the dump no longer needs the pause.
	Fixed Stage = "Fixed"
)

// A VolumeReport describes the artifact that was created from a volume or a database.
type VolumeReport struct {
	// Difference is true if the archive is incremental, and needs the full copy that the order named. Amended is true if the archive was
	// written in several passes.
	Difference bool `json:"difference,omitempty"`
	Amended    bool `json:"amended,omitempty"`
	// FilesChanged is true if files changed during the last pass, so that the archive is not from a single point in time.
	FilesChanged bool `json:"filesChanged,omitempty"`
	// PatchedSHA256 is set if the artifact is a delta against that full copy. It is the digest of the data that the delta encodes.
	PatchedSHA256 string `json:"patchedSha256,omitempty"`
	// WholeDataSize is about the size of a full copy in one pass, before compression.
	WholeDataSize int64 `json:"wholeDataSize,omitempty"`
	// Needs is the footprint of a volume's files, or the size of a server's databases. It is zero if it is unknown.
	Needs volumearchive.Footprint `json:"needs,omitzero"`
	// Index describes the uploaded index file. It is zero if no index was uploaded.
	Index File `json:"index,omitzero"`
}

// A File describes an age file that a backup pod has uploaded.
type File struct {
	DataSize int64  `json:"dataSize"`
	Size     int64  `json:"size"`
	SHA256   string `json:"sha256"`
}

func (v VolumeReport) valid() bool {
	const mostBytes, mostInodes = 1 << 56, 1 << 40 // Sizes that are computed from the needs must not overflow.
	return min(v.WholeDataSize, v.Index.DataSize, v.Index.Size, v.Needs.Bytes, v.Needs.Inodes) >= 0 &&
		v.Needs.Bytes < mostBytes && v.Needs.Inodes < mostInodes && max(len(v.Index.SHA256), len(v.PatchedSHA256)) <= 64
}

// ParseReport parses the last line of a backup pod's output. The environment's owners can forge that output, so ParseReport enforces limits
// on the values.
func ParseReport(output []byte) (Report, error) {
	output = bytes.TrimSpace(output)
	var r Report
	err := json.Unmarshal(output[bytes.LastIndexByte(output, '\n')+1:], &r)
	if err != nil || !r.Volume.valid() || min(r.Size, r.DataSize, r.Total) < 0 || len(r.SHA256) > 64 || !slices.Contains(reasons, r.Reason) || r.Done && r.Reason != "" {
		return Report{}, errors.New("the mover did not write a report")
	}
	r.Message, r.Suffix = oneLine(r.Message), oneLine(r.Suffix)
	return r, nil
}

func oneLine(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return ' '
	}, strings.ToValidUTF8(text[:min(len(text), maxMessage)], "?"))
}

type failedError struct {
	reason string
	error
}

func (e failedError) Unwrap() error { return e.error }

func reasonOf(err error) string {
	if failed, ok := errors.AsType[failedError](err); ok {
		return failed.reason
	}
	if bundle.ReasonOf(err) != "" {
		return BundleDamaged
	}
	return CommandFailed
}
