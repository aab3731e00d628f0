package service

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestLifecycleHooksRunInOrderUntilOneFails(t *testing.T) {
	dir := t.TempDir()
	self := filepath.Join(dir, "agent")
	if err := os.WriteFile(self, []byte("#!/bin/sh\necho $1 $2 >>log; shift 2; exec \"$@\""), 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("HIDDEN", "secret")
	shell := func(script string) []string { return []string{"sh", "-c", script} }
	output := &strings.Builder{}
	err := Hooks{Expand: []string{"HIDDEN"}, Seconds: 600, Hooks: []Hook{
		{Command: shell("echo $WORD '$(HIDDEN)' >>log"), WorkingDir: dir, Env: []string{"WORD=a-$(HIDDEN)"}},
		{Command: shell("echo the; echo cause >&2; exit 17"), WorkingDir: dir, User: "root"},
		{Command: shell("echo never >>log"), WorkingDir: dir},
	}}.Run(t.Context(), "postStart", self, output)
	if err == nil || err.Error() != "postStart[1] failed (exit status 17): the cause" {
		t.Errorf("got %v", err)
	}
	if output.String() != "the\ncause\n" {
		t.Errorf("the log has %q", output)
	}
	if log, _ := os.ReadFile(filepath.Join(dir, "log")); string(log) != "a-secret secret\nas root\n" {
		t.Errorf("the hooks have written %q", log)
	}
}

func TestALifecycleHookIsKilledAfterItsTimeout(t *testing.T) {
	err := Hooks{Seconds: 1, Hooks: []Hook{{Command: []string{"tail", "-f", os.DevNull}}}}.Run(t.Context(), "preStop", "", io.Discard)
	if err == nil || err.Error() != "preStop[0] did not finish within 1 seconds" {
		t.Errorf("got %v", err)
	}
}
