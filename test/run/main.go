// Command run runs groups of tests for the Makefile, from the module's root:
//
//	go run ./test/run [-only REGEXP] [-part NAME] GROUP [flags of go test]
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

func main() {
	only := flag.String("only", "", "Run only the folders that match this regular expression.")
	part := flag.String("part", "", "Run only this part of the group long.")
	goCommand := flag.String("go", "go", "The go command.")
	flag.Parse()
	if flag.Arg(0) == "parts" {
		for _, p := range parts {
			fmt.Println(p.name)
		}
		return
	}
	total, err := runGroup(*goCommand, *only, *part, flag.Args())
	if err != nil {
		fmt.Fprintln(os.Stderr, "cannot run the tests:", err)
	}
	if err != nil || total.failed > 0 {
		os.Exit(1)
	}
}

func runGroup(goCommand, only, part string, args []string) (counts, error) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	if len(args) == 0 {
		return counts{}, errors.New("name a group, such as unit")
	}
	pattern, err := regexp.Compile(only)
	if err != nil {
		return counts{}, fmt.Errorf("cannot read ONLY: %w", err)
	}
	m, err := readModule(ctx, goCommand)
	if err != nil {
		return counts{}, err
	}
	var suites []suite
	if args[0] == "long" {
		suites, err = longSuites(parts, part, pattern)
	} else {
		suites, err = m.suites(args[0], pattern)
	}
	if err != nil {
		return counts{}, err
	}
	if len(suites) == 0 {
		return counts{}, fmt.Errorf("ONLY=%s matches no folder with tests in the group %q", only, args[0])
	}
	r := &runner{goCommand: goCommand, flags: parseFlags(args[1:]), out: os.Stdout}
	return r.run(ctx, suites)
}
