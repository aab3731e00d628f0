//go:build linux

package up_test

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/kubectl"
	"github.com/steading-dev/steading/kubectl/command/composecompat"
	"github.com/steading-dev/steading/test/harness/slow"
)

// composeCommands contains the arguments that each command runs with, unless a trial overrides them.
var composeCommands = map[string]string{
	"up": "", "down": "", "stop": "db", "start": "tests", "restart": "db", "ps": "", "logs": "", "wait": "seed", "config": "",
	"run": "web -- true", "exec": "web -- true", "attach": "web", "cp": "web.env web:/copy", "version": "", "rm": "--stop db", "build": "",
}

// A trial describes how to run a command with and without a flag, in order to compare the results.
type trial struct {
	// value is appended to the flag's name. args replaces the command's default arguments in composeCommands.
	value, args string
	// before prepares the cluster. It may be nil.
	before func(*cluster)
}

func annotated(key, value string) func(*cluster) {
	return func(c *cluster) { c.edit(func(e *steading.Environment) { e.Annotations[key] = value }) }
}

var ofAnotherProject = annotated(names.AnnotationProject, "other")

// inGit returns a setup function that sets the claim's spec.state, and marks the claim as applied by Argo CD.
func inGit(state steading.EnvironmentState) func(*cluster) {
	return func(c *cluster) {
		annotated(gitops.ArgoCDTrackingID, "shop")(c)
		annotated(corev1.LastAppliedConfigAnnotation, `{"spec": {"state": "`+string(state)+`"}}`)(c)
		c.edit(func(e *steading.Environment) {
			e.Spec.State = state
			e.Status.Power = ""
		})
	}
}

// trials is keyed by "COMMAND FLAG", or else by "FLAG". A boolean flag that has an effect with the default arguments needs no entry.
var trials = map[string]trial{
	"file": {value: "=other/compose.yaml"}, "env-file": {value: "=renamed.env"}, "project-directory": {value: "=other"}, "profile": {value: "=tools"},
	"output": {value: "=yaml"}, "wait": {value: "=false"}, "timeout": {value: "=1ns"}, "wait-timeout": {value: "=0.000000002"},

	"up image": {value: "=db=other"}, "up expose": {value: "=db:80"}, "up data-from": {value: "=main", args: "acme/copy"},
	"up cpu": {value: "=3"}, "up memory": {value: "=3Gi"}, "up storage": {value: "=30Gi"}, "up home-size": {value: "=3Gi"}, "up class": {value: "=gpu"},
	"up on": {value: "=edge"}, "up hours": {value: "=8:00-20:00"}, "up stop-after-idle": {value: "=2h"}, "up expire-after": {value: "=14d"},
	"up allow": {value: "=10.0.0.0/8", args: "--isolated"}, "up access": {value: "=Owners"}, "up route": {value: "=db/api=db:80", args: "--expose db:80"},
	"up allow-host": {value: "=npm"}, "up egress-mode": {value: "=Audit"},
	"up public": {value: "=db/hooks", args: "--expose db:80 --access Owners"}, "up no-expose": {args: "--expose db:80"},
	"up exit-code-from": {value: "=seed"}, "up no-deps": {args: "tests", before: annotated(names.AnnotationStopOf("web"), "true")},
	"up always-recreate-deps": {args: "tests"},
	"up remove-orphans":       {args: "-f other/part.yaml --project-directory ."}, "up force": {before: ofAnotherProject},
	"up build":    {args: "-f mounted.yaml --dry-run=client"},
	"up no-build": {args: "-f built.yaml --dry-run=client --registry example.com/acme --platform linux/amd64"},
	"up registry": {value: "=example.com/acme", args: "-f built.yaml --dry-run=client -o yaml --platform linux/amd64"},
	"up platform": {value: "=linux/arm64", args: "-f built.yaml --dry-run=client -o yaml --registry example.com/acme"},
	"up builder":  {value: "=cluster", args: "-f built.yaml --dry-run=client -o yaml --registry example.com/acme --platform linux/amd64"},
	"up no-sync":  {args: "-f mounted.yaml --dry-run=client"}, "up repository-secret": {value: "=key"},
	"up send-ignored": {args: "-f mounted.yaml --dry-run=server", before: withoutDrafts},

	"build profile": {value: "=tools", args: forcedBuild + " --pull", before: withDocker}, "build no-cache": {args: forcedBuild + " --pull", before: withDocker},
	"build pull": {args: forcedBuild + " --no-cache", before: withDocker}, "build with-dependencies": {args: forcedBuild + " --pull app", before: withDocker},
	"build builder":  {value: "=cluster", args: forcedBuild + " --pull", before: withDocker},
	"build registry": {value: "=localhost/other", args: "-f builds.yaml --platform linux/amd64 --pull", before: withDocker},
	"build platform": {value: "=windows", args: forcedBuild + " --pull", before: withDocker},

	"down volumes": {args: "--yes --wait=false"}, "down skip-backup": {args: "--volumes --yes --wait=false"},
	"down yes":   {args: "--volumes --wait=false", before: atTerminal},
	"down force": {before: ofAnotherProject}, "down stop-timeout": {value: "=5"}, "start for": {value: "=5h"},
	"stop force": {args: "--wait=false", before: inGit(steading.StateRunning)}, "start force": {before: inGit(steading.StateStopped)},
	"restart force":   {args: "--wait=false", before: inGit(steading.StateStopped)},
	"restart timeout": {value: "=1ns", before: func(c *cluster) { c.unready = "db" }},

	"rm stop": {args: "db"}, "rm server": {value: "=%"}, "run env-from-file": {value: "=extra.env"},

	"logs tail": {value: "=5"}, "logs since": {value: "=5m"}, "component": {value: "=cache"}, "container": {value: "=prepare"},
	"wait timeout": {value: "=1ns", args: "db"},

	"env": {value: "=A=b"}, "workdir": {value: "=/tmp"}, "container-user": {value: "=root"}, "run entrypoint": {value: "=env"},
	"run env-file": {value: "=extra.env"}, "exec env-file": {value: "=extra.env", args: "-e EXTRA web -- true"},
	"run no-deps": {args: "tests -- true", before: annotated(names.AnnotationStopOf("web"), "true")},

	"no-tty": {before: atTerminal}, "exec tty": {args: "acme/shop web -- true", before: atTerminal}, "exec stdin": {args: "acme/shop web -- true"},
	"relay": {before: onContext}, "cp quiet": {before: withFiles}, "cp service": {value: "=db", args: "web.env acme/shop:/copy"},

	"config format": {value: "=json"}, "config output": {value: "=out.yaml"}, "config no-path-resolution": {args: "-f built.yaml"},
	"config no-consistency": {args: "-f inconsistent.yaml"},
}

// withoutDrafts refuses the temporary claim of a server dry run, which the fake would never evaluate.
func withoutDrafts(c *cluster) {
	c.intercept = func(w http.ResponseWriter, r *http.Request) bool {
		isDraft := r.Method == http.MethodPost && strings.HasSuffix(r.URL.Path, "/environments") && !r.URL.Query().Has("dryRun")
		if isDraft {
			w.WriteHeader(http.StatusForbidden)
		}
		return isDraft
	}
}

var flagFiles = map[string]string{
	"compose.yaml": `name: shop
x-any: &any {image: "${APP_IMAGE}", entrypoint: [run], command: [it]}
services:
  db: {<<: *any, restart: always, ports: [80]}
  seed: {<<: *any}
  tests: {<<: *any, depends_on: [web]}
  web: {<<: *any, environment: [EXTRA], env_file: web.env, stdin_open: true, depends_on: {tool: {condition: service_started, required: false}}}
  tool: {<<: *any, profiles: [tools]}`,
	"web.env": "A=b", "extra.env": "EXTRA=1", "renamed.env": "COMPOSE_PROJECT_NAME=renamed", "Dockerfile": "FROM scratch",
	"other/compose.yaml": "services: {web: {image: '${APP_IMAGE}'}}", "other/part.yaml": "{name: shop, services: {extra: {image: '${APP_IMAGE}'}}}",
	"built.yaml": "{name: shop, services: {web: {build: .}}}", "mounted.yaml": "services: {web: {image: '${APP_IMAGE}', volumes: [./other:/other]}}",
	"builds.yaml":       "{name: shop, services: {web: {build: .}, app: {image: app, depends_on: [web]}, tool: {build: ., profiles: [tools]}}}",
	"inconsistent.yaml": "services: {web: {}}", ".devcontainer.json": `{"image": "${localEnv:APP_IMAGE}"}`,
}

// varying matches what differs between two runs of the same command: times, durations, ports, keys and their revisions, drafts and temporary
// folders.
var varying = regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-][\d:]+)|\b[\d.]+m?s\b|age1\w+|plan-\w+|steading-context\d+|127\.0\.0\.1:\d+|\S*TestEach[^\s"]*|\b\d{3}-dev\b|\b\d{3}\b|\b\d{10}\.`)

// behavior runs a command on a new cluster, and returns its exit code, its output and its requests.
func behavior(t *testing.T, line string, before func(*cluster)) string {
	t.Helper()
	c := newCluster(t, flagFiles)
	c.want("up", "shop: db seed tests web")
	c.want("stop tests", "shop: db seed (tests) web")
	if before != nil {
		before(c)
	}
	c.exits["seed"] = 3
	c.takeRequests()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	polls := 0
	c.heard = func(r *http.Request) { // Some commands run until they are interrupted.
		c.lock.Lock()
		defer c.lock.Unlock()
		if strings.HasSuffix(r.URL.Path, "/pods") {
			polls++
		}
		follows := r.URL.Query().Get("follow") == "true" && r.URL.Query().Get("sinceSeconds") == ""
		if follows || polls > 8 || r.URL.Path == names.RelayPath(names.ClusterRelay) { // The fake has no relay.
			cancel()
		}
	}
	out, code := c.run(ctx, line)
	if strings.Contains(out, "unknown flag") || strings.Contains(out, "invalid argument") || strings.Contains(out, "flag needs an argument") {
		t.Fatalf("%s: give the flag a valid value in trials:\n%s", line, out)
	}
	requests := strings.Split(varying.ReplaceAllString(strings.Join(c.takeRequests(), "\n"), "_"), "\n")
	slices.Sort(requests)
	return fmt.Sprintf("exit code %d\n%s\n%s", code, varying.ReplaceAllString(out, "_"), strings.Join(slices.Compact(requests), "\n"))
}

// stableBehavior fails the test if a command behaves differently on each run, since any flag would then appear to have an effect.
func stableBehavior(t *testing.T, line string, before func(*cluster)) string {
	t.Helper()
	first, second := behavior(t, line, before), behavior(t, line, before)
	if first != second {
		t.Fatalf("two runs of %s differ:\n%s\n\n%s", line, first, second)
	}
	return first
}

func isListedWithoutEffect(command, flag string) bool {
	return slices.ContainsFunc(composecompat.Table(), func(r composecompat.Row) bool {
		return r.Command == command && r.Verdict == composecompat.NoEffect && slices.ContainsFunc(r.Flags, func(f composecompat.Flag) bool { return f.Long == flag })
	})
}

func TestFlagsOfEachSupportedComposeCommandAreTested(t *testing.T) {
	seen := map[string]bool{composecompat.Any: true}
	for _, row := range composecompat.Table() {
		if _, tried := composeCommands[row.Command]; !seen[row.Command] && row.Verdict != composecompat.Refused && !tried {
			t.Errorf("%s is missing from composeCommands", row.Command)
		}
		seen[row.Command] = true
	}
}

func TestEachFlagHasAnEffectOrIsListedWithoutOne(t *testing.T) {
	slow.Test(t)
	usualBehavior := map[string]string{}
	for _, cmd := range kubectl.Command("test").Commands() {
		usual, isCompose := composeCommands[cmd.Name()]
		if !isCompose {
			continue
		}
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			name := cmd.Name() + " " + f.Name
			if isListedWithoutEffect(cmd.Name(), f.Name) {
				return
			}
			t.Run(name, func(t *testing.T) {
				tr, found := trials[name]
				if !found {
					tr = trials[f.Name]
				}
				args := " " + cmp.Or(tr.args, usual)
				without, known := usualBehavior[cmd.Name()+args]
				if !known || tr.before != nil {
					without = stableBehavior(t, cmd.Name()+args, tr.before)
				}
				if tr.before == nil {
					usualBehavior[cmd.Name()+args] = without
				}
				if behavior(t, cmd.Name()+" --"+f.Name+tr.value+args, tr.before) == without {
					t.Errorf("the flag has no effect: implement it, give it a trial, or list it in docs/reference/compose.md\n%.300s", without)
				}
			})
		})
	}
}
