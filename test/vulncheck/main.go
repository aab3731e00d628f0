// Command vulncheck runs govulncheck, and fails if Steading calls vulnerable code for which the exception file has no current entry.
// govulncheck itself cannot ignore an advisory.
package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

const govulncheck = "golang.org/x/vuln/cmd/govulncheck@v1.10.0"

func main() {
	database := flag.String("db", "", "URL of a vulnerability database, or a directory of OSV files; the default is Go's database")
	exceptions := flag.String("exceptions", ".ci/vulnerabilities.yaml", "file that lists the accepted advisories")
	flag.Parse()
	if err := run(context.Background(), *database, *exceptions); err != nil {
		fmt.Fprintln(os.Stderr, "vulncheck:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, database, exceptionFile string) error {
	text, err := os.ReadFile(exceptionFile) //nolint:gosec // The caller names the file.
	if err != nil {
		return err
	}
	exceptions, err := parseExceptions(text)
	if err != nil {
		return fmt.Errorf("%s: %w", exceptionFile, err)
	}
	advisories, err := scan(ctx, database)
	if err != nil {
		return err
	}
	if failures := report(os.Stdout, advisories, exceptions, time.Now()); failures > 0 {
		return fmt.Errorf("%d advisories need attention. If one has no usable fix, add it to %s with the reason and a review date", failures, exceptionFile)
	}
	return nil
}

// scan returns the advisories whose code this module calls.
func scan(ctx context.Context, database string) ([]advisory, error) {
	args := []string{"run", "-gcflags=all=", govulncheck, "-format=json"} // Enable inlining, because the analysis takes minutes.
	if database != "" {
		location, err := databaseURL(database)
		if err != nil {
			return nil, err
		}
		args = append(args, "-db="+location)
	}
	cmd := exec.CommandContext(ctx, "go", append(args, "./...")...) //nolint:gosec // The caller names the database.
	cmd.Stderr = os.Stderr
	output, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("cannot run govulncheck: %w", err)
	}
	return calledAdvisories(bytes.NewReader(output))
}

// databaseURL converts a directory to the URL that govulncheck expects. It rejects a directory without advisories, against which
// every module would pass.
func databaseURL(database string) (string, error) {
	if strings.Contains(database, "://") {
		return database, nil
	}
	dir, err := filepath.Abs(database)
	if err != nil {
		return "", err
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return "", fmt.Errorf("cannot read the database: %w", err)
	}
	for _, entry := range entries {
		if name := entry.Name(); name == "ID" || strings.HasPrefix(name, "GO-") && strings.HasSuffix(name, ".json") {
			return (&url.URL{Scheme: "file", Path: dir}).String(), nil
		}
	}
	return "", errors.New(dir + " contains no advisories. Pass the directory data/osv of a clone of golang/vulndb")
}
