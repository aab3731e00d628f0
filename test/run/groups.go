package main

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// A suite is one call of go test.
type suite struct {
	name string
	// dirs lists the packages' directories, relative to the module's root.
	dirs []string
	tags string
	// cached lets Go reuse a cached passing result.
	cached bool
	// short leaves out the slow tests.
	short bool
	// run is a pattern for go test -run, which applies unless the user passes one.
	run string
	// library, if set, is the only imported package whose end-to-end tests run.
	library string
	// skip is a pattern for go test -skip. Tests are selected with -skip so that -run stays available to the user.
	skip string
	// flags holds the flags for the test binary.
	flags []string
	// part is the part of the long tests that the suite belongs to.
	part string
	// target, if set, is a make target that runs instead of go test.
	target string
}

// A group holds the suites that one make target runs.
type group struct {
	// unit adds the unit tests, which run first. They are all packages with tests that are not in one of the suites, do not start a
	// platform, and are not the Argo CD tests.
	unit   bool
	suites []suite
	// quick leaves out the slow unit tests and the suites in slow, unless the user selects tests.
	quick bool
	slow  []suite
}

var (
	claims    = folder("test/suites/claims", "")
	shared    = folder("test/suites/shared", "")
	exclusive = folder("test/suites/exclusive", "")
	node      = folder("test/suites/node", "node")
	upgrade   = folder("test/upgrade", "node")
	machines  = folder("test/suites/machines", "node")
	recipes   = folder("providers/backup/recipe/servers", "node")
	argocd    = folder("test/suites/argocd", "")
	git       = suite{name: "git", dirs: []string{"agent/clone", "agent/session"}, tags: "node"}
)

// groups defines the groups. Each lists its longest suite first, so that the short suites keep the cores busy at the end.
var groups = map[string]group{
	"unit":    {unit: true, quick: true},
	"test":    {unit: true, suites: []suite{claims}, quick: true, slow: []suite{shared}},
	"suites":  {suites: []suite{shared, exclusive, claims}},
	"node":    {suites: []suite{node}},
	"upgrade": {suites: []suite{upgrade}},
	"engine":  {suites: []suite{machines}},
	"recipes": {suites: []suite{recipes}},
	"git":     {suites: []suite{git}},
	"argocd":  {suites: []suite{argocd}},
	"process": {suites: []suite{folder("test/suites/process", "node")}},
	"page":    {suites: []suite{{name: "test/scenarios/page", dirs: exclusive.dirs, tags: "node", library: "test/scenarios/page"}}},
	"ci":      {unit: true, suites: []suite{node, folder("test/suites/exclusive", "node"), shared, upgrade, machines, recipes, claims, git, folder("test/suites/forge", "node")}},
}

func folder(dir, tags string) suite { return suite{name: dir, dirs: []string{dir}, tags: tags} }

// suites returns the suites of the named group, limited to the directories that match the given pattern. The argument run is the
// user's pattern for go test -run.
func (m module) suites(name string, only *regexp.Regexp, run string) ([]suite, error) {
	g, ok := groups[name]
	if !ok {
		return nil, fmt.Errorf("there is no group %q: name long, %s", name, strings.Join(slices.Sorted(maps.Keys(groups)), ", "))
	}
	all := g.suites
	short := g.quick && only.String() == "" && run == ""
	if !short {
		all = slices.Concat(g.slow, all)
	}
	if g.unit {
		all = append(m.unitSuites(g.suites, short), all...)
	}
	var chosen []suite
	for _, s := range all {
		if s = s.narrow(only); len(s.dirs) > 0 {
			chosen = append(chosen, s)
		}
	}
	return chosen, nil
}

// unitSuites returns a cached and an uncached suite, because -count=1 applies to all packages of a call.
func (m module) unitSuites(others []suite, short bool) []suite {
	cached := suite{name: "unit", cached: true, short: short}
	fresh := suite{name: "unit with programs", short: short}
	others = slices.Concat(others, []suite{claims, shared, exclusive, argocd})
	for _, dir := range m {
		p := load(dir, "")
		switch {
		case len(p.testFiles()) == 0, slices.ContainsFunc(others, func(s suite) bool { return slices.Contains(s.dirs, dir) }):
		case p.startsPrograms():
			fresh.dirs = append(fresh.dirs, dir)
		default:
			cached.dirs = append(cached.dirs, dir)
		}
	}
	return []suite{cached, fresh}
}

// groupDirectory matches the path element that groups the directories of test or kubectl by their kind.
var groupDirectory = regexp.MustCompile(`^(test|kubectl)/(?:suites|scenarios|harness|command|project|cli)/`)

// selects reports whether the pattern of ONLY matches a directory. The pattern may omit the directory's group, so that test/acceptance
// selects test/scenarios/acceptance.
func selects(only *regexp.Regexp, dir string) bool {
	return only.MatchString(dir) || only.MatchString(groupDirectory.ReplaceAllString(dir, "$1/"))
}

// narrow keeps the packages whose directories match, and the end-to-end tests whose packages match.
func (s suite) narrow(only *regexp.Regexp) suite {
	if !s.hasStories() {
		s.dirs = slices.DeleteFunc(slices.Clone(s.dirs), func(dir string) bool { return !selects(only, dir) })
		return s
	}
	whole := selects(only, s.dirs[0])
	if whole && s.library == "" {
		return s
	}
	libraries := load(s.dirs[0], s.tags).libraries()
	var unwanted []string
	for _, dir := range libraries {
		if !whole && !selects(only, dir) || s.library != "" && s.library != dir {
			unwanted = append(unwanted, path.Base(dir))
		}
	}
	switch {
	case len(unwanted) == len(libraries):
		s.dirs = nil
	case len(unwanted) > 0:
		s.skip = "^" + storiesTest + "$/^(" + strings.Join(unwanted, "|") + `)\.`
	}
	return s
}

// storiesTest has a subtest LIBRARY.Name for each end-to-end test, where test/scenarios/LIBRARY is the test's directory.
const storiesTest = "TestStories"

func (s suite) hasStories() bool {
	return slices.Equal(s.dirs, claims.dirs) || slices.Equal(s.dirs, shared.dirs) || slices.Equal(s.dirs, exclusive.dirs)
}
