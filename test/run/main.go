// Command run runs groups of tests for the Makefile, from the module's root:
//
//	go run ./test/run [-only REGEXP] [-part NAME] [-record FILE] [-after FILE] GROUP [flags of go test]
//	go run ./test/run parts
//
// It calls go test for each suite of the group, keeps every core busy, and summarizes the results. groups.go defines the groups, and
// parts.go defines the parts of the group long.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"regexp"
	"syscall"
)

// options holds the command's own flags.
type options struct {
	goCommand, only, part string
	record, after         string
}

func main() {
	var o options
	flag.StringVar(&o.only, "only", "", "Run only the folders that match this regular expression.")
	flag.StringVar(&o.part, "part", "", "Run only this part of the group long.")
	flag.StringVar(&o.goCommand, "go", "go", "The go command.")
	flag.StringVar(&o.record, "record", "", "Write the events of go test to this file.")
	flag.StringVar(&o.after, "after", "", "Run only the tests that the run recorded in this file did not finish, and summarize both runs.")
	flag.Parse()
	if flag.Arg(0) == "parts" {
		for _, p := range parts {
			fmt.Println(p.name)
		}
		return
	}
	total, err := runGroup(o, flag.Args())
	if err != nil {
		fmt.Fprintln(os.Stderr, "cannot run the tests:", err)
	}
	if err != nil || total.failed > 0 {
		os.Exit(1)
	}
}

func runGroup(o options, args []string) (counts, error) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	if len(args) == 0 {
		return counts{}, errors.New("name a group, such as unit")
	}
	r := &runner{goCommand: o.goCommand, flags: parseFlags(args[1:]), out: os.Stdout}
	suites, err := selectSuites(ctx, o, args[0], r.flags.run)
	if err != nil {
		return counts{}, err
	}
	if o.after != "" {
		earlier, err := readRecord(o.after)
		if err != nil {
			return counts{}, err
		}
		suites = earlier.remaining(suites)
		r.outcomes = []outcome{earlier.outcome()}
	}
	if o.record != "" {
		file, err := os.Create(o.record)
		if err != nil {
			return counts{}, fmt.Errorf("cannot record the results: %w", err)
		}
		defer file.Close() //nolint:errcheck // Writes to the file are not buffered.
		r.events = file
	}
	return r.run(ctx, suites)
}

func selectSuites(ctx context.Context, o options, group, run string) ([]suite, error) {
	pattern, err := regexp.Compile(o.only)
	if err != nil {
		return nil, fmt.Errorf("cannot read ONLY: %w", err)
	}
	m, err := readModule(ctx, o.goCommand)
	if err != nil {
		return nil, err
	}
	var suites []suite
	if group == "long" {
		suites, err = longSuites(parts, o.part, pattern)
	} else {
		suites, err = m.suites(group, pattern, run)
	}
	if err == nil && len(suites) == 0 {
		return nil, fmt.Errorf("ONLY=%s matches no folder with tests in the group %q", o.only, group)
	}
	return suites, err
}
