package service

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
)

// Retries counts how often the command of a one-off service has failed within one pod.
type Retries struct {
	// Folder is [PodFolder].
	Folder string
	// Limit is the value of [RetriesVariable]. A non-numeric value means no limit.
	Limit string
}

// Exhausted reports whether the command has failed more often than the limit allows.
func (r Retries) Exhausted() bool {
	limit, err := strconv.Atoi(r.Limit)
	return err == nil && r.failures() > limit
}

// RecordFailure counts one failure.
func (r Retries) RecordFailure() error {
	if r.Limit == "" {
		return nil
	}
	if err := replace(r.file(), []byte(strconv.Itoa(r.failures()+1))); err != nil {
		return fmt.Errorf("cannot record the failed attempt, so the command is retried: %w", err)
	}
	return nil
}

func (r Retries) failures() int {
	text, _ := os.ReadFile(r.file()) // The file is missing until the first failure.
	count, _ := strconv.Atoi(string(text))
	return count
}

func (r Retries) file() string { return filepath.Join(r.Folder, ".steading-failures") }
