package main

import (
	"context"
	"errors"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/test/bench/figures"
)

func TestFailedBenchmarkLosesNoFigures(t *testing.T) {
	path := filepath.Join(t.TempDir(), "benchmarks.json")
	recorded := &figures.Run{SSH: &figures.SSH{Rounds: 1}}
	if err := recorded.Write(path); err != nil {
		t.Fatal(err)
	}
	failure := errors.New("connection refused")
	parts := []part{
		{name: onlyUsage, measure: func(_ context.Context, r *figures.Run) error {
			r.Usage = &figures.Usage{Rounds: 2}
			return nil
		}},
		{name: onlySSH, measure: func(_ context.Context, r *figures.Run) error {
			r.SSH = nil
			return failure
		}},
		{name: onlyLogin, measure: func(_ context.Context, r *figures.Run) error {
			r.Login = &figures.Login{Rounds: 3}
			return nil
		}},
	}

	if err := measureParts(t.Context(), parts, "", path); !errors.Is(err, failure) {
		t.Errorf("got error %v, want %v", err, failure)
	}

	got, err := figures.Read(path)
	if err != nil {
		t.Fatal(err)
	}
	want := &figures.Run{Usage: &figures.Usage{Rounds: 2}, SSH: recorded.SSH, Login: &figures.Login{Rounds: 3}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("figures (-want +got):\n%s", diff)
	}
}
