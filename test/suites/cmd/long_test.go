package main

import (
	"os"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/test/suites"
)

// A test with the tag long would never run if no suite of that group chose it.
func TestEveryLongTestIsInASuite(t *testing.T) {
	t.Chdir("../../..")
	files, err := exec.CommandContext(t.Context(), "grep", "-rlE", "--include=*_test.go", "--exclude-dir=.*[a-z]", `^//go:build (.* )?long`, ".").Output()
	if err != nil {
		t.Fatal(err)
	}
	for file := range strings.FieldsSeq(string(files)) {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		all := long()
		i := slices.IndexFunc(all, func(s suites.Suite) bool { return s.Dir == path.Dir(file) })
		if i < 0 {
			t.Errorf("%s is in no suite: add its folder to long.go", file)
			continue
		}
		chosen := regexp.MustCompile(strings.TrimPrefix(strings.Join(all[i].Flags, ""), "-run="))
		for _, test := range regexp.MustCompile(`(?m)^func (Test\w+)\(t `).FindAllSubmatch(source, -1) {
			if !chosen.Match(test[1]) {
				t.Errorf("%s of %s does not run: add it to %s in long.go", test[1], file, all[i])
			}
		}
	}
}
