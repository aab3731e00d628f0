package devcontainer

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/kubectl/project/compose"
	_ "github.com/steading-dev/steading/test/harness/defaultgit"
)

const (
	fileName = ".devcontainer/devcontainer.json"
	shopURL  = "https://git.example.com/acme/shop.git"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// repository creates a directory named shop from alternating file names and contents. If remote is set, the directory is a git repository.
func repository(t *testing.T, remote string, files ...string) string {
	t.Helper()
	folder := filepath.Join(t.TempDir(), "shop")
	for i := 0; i < len(files); i += 2 {
		path := filepath.Join(folder, files[i])
		must(0, errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(files[i+1]), 0o644)))
	}
	if remote != "" {
		for _, args := range []string{"init -b work", "remote add origin " + remote, "config branch.work.merge refs/heads/main"} {
			must(exec.Command("git", append([]string{"-C", folder}, strings.Fields(args)...)...).Output())
		}
	}
	return folder
}

func translate(t *testing.T, folder string, adjust ...func(*Plan)) (*Plan, *compose.Stack) {
	t.Helper()
	p, stack := must(must(Load(must(Find(folder)))).Plan(t.Context(), Options{}, compose.Source{})), compose.NewStack("shop")
	if p.Project != nil {
		stack = compose.Translate(p.Project, compose.Options{Tenant: "acme", Name: "shop", Runtime: p.Runtime})
	}
	for _, f := range adjust {
		f(p)
	}
	p.Apply(stack, "")
	return p, stack
}

func wantIn(t *testing.T, text string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(text, want) {
			t.Errorf("%q is not in:\n%s", want, text)
		}
	}
}

func TestFileWithCommentsBOMAndVariablesIsTranslated(t *testing.T) {
	t.Setenv("NPM", "hidden-1")
	folder := repository(t, "https://me:hidden-2@git.example.com/acme/shop.git", fileName, "\ufeff// Shop\r\n"+`{
		"image": "node:${localEnv:UNSET_VERSION:22}", /* old: "node:20" */
		"containerEnv": {"PORT": 3000, "URL": "http://a//b", "NPM": "${localEnv:NPM}", "DB_PASSWORD": "hidden-3",},
		"postCreateCommand": "login ${localEnv:NPM}",
		"mounts": ["source=history,target=/history,type=volume,readonly", {"source": "~/.ssh", "target": "/root/.ssh", "type": "bind"}],
		"runArgs": ["--shm-size=1g", "--cap-add", "SYS_PTRACE", "-e", "A=b"], "remoteUser": "node", "unheardOf": 1,
		"customizations": {"jetbrains": {}}, "remoteEnv": {"GONE": null},
	} // The end`)
	p, stack := translate(t, folder)
	claim, report := string(must(yaml.Marshal(stack.Spec))), fmt.Sprint(stack.Report)
	wantIn(t, claim, "image: node:22", `value: "3000"`, "http://a//b", "url: "+shopURL, "ref: main", "workingDir: /workspaces/shop",
		"path: /workspaces\n", "shmSize: 1Gi", "volume: history", "readOnly: true", "name: A", "user: node", "when: UnlessKept")
	wantIn(t, report, "/root/.ssh is not mounted", "--cap-add has no effect", "unheardOf has no effect", "not pushed",
		"the customizations for jetbrains have no effect", "null does not unset GONE")
	wantIn(t, fmt.Sprintf("%s", stack.RuntimeSecret), "login hidden-1", "NPM:hidden-1", "hidden-3")
	if strings.Contains(claim+report, "hidden") || len(p.Builds()) > 0 {
		t.Errorf("a secret is shown, or there are builds: %s %s %v", claim, report, p.Builds())
	}
	for key := range p.keys {
		if !slices.ContainsFunc(stack.Report, func(f compose.Finding) bool { return f.Key == key }) {
			t.Errorf("nothing is said of %s", key)
		}
	}
}

func TestRuntimeUserSelection(t *testing.T) {
	const (
		built   = `"build": {"dockerfile": "Dockerfile"}`
		stacked = `"dockerComposeFile": "compose.yaml", "service": "app"`
		images  = "mcr.microsoft.com/devcontainers/"
	)
	for _, c := range []struct{ keys, dockerfile, label, user, says string }{
		{keys: `"image": "a", "remoteUser": "node", "containerUser": "root"`, label: `{"remoteUser": "ada"}`, user: "node"},
		{keys: `"image": "a", "containerUser": "node"`, user: "node"},
		{keys: `"image": "a", "containerUser": "root"`, label: `[{"remoteUser": "root"}, 7, {"remoteUser": "ada"}, {"id": "feature"}]`, user: "ada"},
		{keys: `"image": "a"`, label: `{"containerUser": "1000"}`, user: "1000"},
		{keys: `"image": "` + images + `go:1"`, label: "damaged"},
		{keys: stacked, user: "app"},
		{keys: stacked + `, "remoteUser": "node"`, user: "node", says: "own command runs as node too"},
		{keys: `"image": "a", "remoteUser": "a b"`, says: "is not a valid user"},
		{keys: `"image": "` + images + `typescript-node:22"`, user: "node"},
		{keys: built, dockerfile: "FROM --platform=linux/amd64 " + images + "go:1 AS base\r\nFROM base", user: "vscode"},
		{keys: `"build": {"dockerfile": "Dockerfile", "target": "dev"}`, dockerfile: "FROM a AS dev\nFROM " + images + "go:1"},
	} {
		folder := repository(t, shopURL, fileName, "{"+c.keys+"}", ".devcontainer/Dockerfile", c.dockerfile,
			".devcontainer/compose.yaml", `services: {app: {image: "node:24", user: app}}`)
		_, stack := translate(t, folder, func(p *Plan) {
			p.Inspect = func(string) (compose.Image, bool) {
				return compose.Image{Labels: map[string]string{metadataLabel: c.label}}, c.label != ""
			}
		})
		if r := stack.Spec.Runtime; r.User != c.user || !r.Home.KeepUserHome {
			t.Errorf("%+v: the user is %q, with the home %+v", c, r.User, r.Home)
		}
		wantIn(t, fmt.Sprint(stack.Report), c.says)
	}
}

func TestAMachineKeepsTheImagesUser(t *testing.T) {
	_, stack := translate(t, repository(t, "", fileName, `{"image": "a", "remoteUser": "node"}`), func(p *Plan) { p.OnMachine = true })
	if r := stack.Spec.Runtime; r.User != "" || r.Home.KeepUserHome {
		t.Errorf("a machine would refuse %+v", r)
	}
	wantIn(t, fmt.Sprint(stack.Report), `"USER node"`)
}

func TestTheCommandsRunInAShell(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the commands are for a container's sh")
	}
	for commands, want := range map[string]string{
		`"postCreateCommand": "echo b ${containerWorkspaceFolder} ${X}", "onCreateCommand": ["echo", "it's $X", ""]`: "it's $X \nb /workspaces/shop x\n",
		`"onCreateCommand": {"a": "cat fifo", "b": ["sh", "-c", "echo both >fifo"]}`:                                 "both\n",
		`"onCreateCommand": {"a": "exit 3", "b": "true # a comment"}`:                                                "exit status 3",
		`"remoteEnv": {"X": "${containerEnv:X}:/my bin:${containerEnv:Y:y z}"}, "onCreateCommand": "printenv X"`:     "x:/my bin:y z\n",
		`"postStartCommand": "echo start", "postAttachCommand": "echo attach; exit 1"`:                               "start\nattach\n",
		`"postStartCommand": "exit 2", "waitFor": "postStartCommand"`:                                                "exit status 2",
		`"postCreateCommand": "echo ${localEnv:X}"`:                                                                  "x\n",
	} {
		t.Setenv("X", "x")
		folder := repository(t, "", fileName, `{"image": "a", `+commands+`}`)
		must(exec.Command("mkfifo", filepath.Join(folder, "fifo")).Output())
		_, stack := translate(t, folder)
		var said strings.Builder
		for _, step := range stack.Spec.Runtime.Setup {
			cmd := exec.Command(step.Command[0], step.Command[1:]...)
			cmd.Dir, cmd.Env = folder, os.Environ()
			for name, value := range stack.RuntimeSecret {
				cmd.Env = append(cmd.Env, name+"="+string(value))
			}
			out, err := cmd.CombinedOutput()
			if said.Write(out); err != nil {
				said.WriteString(err.Error())
			}
		}
		if got := said.String(); got != want {
			t.Errorf("%s: got %q, want %q", commands, got, want)
		}
	}
}

func TestSourceDirectorySelection(t *testing.T) {
	const (
		mounted = `"image": "a", "workspaceMount": "source=${localWorkspaceFolder},target=/app,type=bind", "workspaceFolder": "/app/web"`
		stacked = `"dockerComposeFile": "compose.yaml", "service": "app", "workspaceFolder": `
	)
	for _, c := range []struct{ remote, keys, bind, want string }{
		{shopURL, `"image": "a"`, "", "/workspaces/shop in /workspaces"},
		{"https://git.example.com/acme/store", `"image": "a"`, "", "/workspaces/store in /workspaces"},
		{"", `"image": "a"`, "", "/workspaces/shop in /workspaces, copied to /workspaces/shop"},
		{shopURL, mounted, "", "/workspaces/shop/web in /workspaces"},
		{"", mounted, "", "/app/web in /app, copied to /app"},
		{shopURL, stacked + `"/workspaces/${localWorkspaceFolderBasename}"`, "../..:/workspaces:cached", "/workspaces/shop in /workspaces"},
		{shopURL, stacked + `"/src"`, "..:/src", "/src in /workspaces, . at /src"},
		{"", stacked + `"/src"`, "..:/src", "/src in /src, copied to /src"},
	} {
		p, stack := translate(t, repository(t, c.remote, fileName, "{"+c.keys+"}", ".devcontainer/compose.yaml",
			`services: {app: {image: a, volumes: ["`+c.bind+`"]}, db: {image: b}}`))
		r := stack.Spec.Runtime
		places := []string{r.WorkingDir + " in " + r.Home.Path}
		for _, m := range r.Mounts {
			places = append(places, m.Source+m.Volume+" at "+m.Path)
		}
		for _, b := range p.Builds() {
			places = append(places, "copied to "+b.Copies[0].To)
		}
		if got := strings.Join(places, ", "); got != c.want || len(stack.Report.With(compose.Refused)) > 0 {
			t.Errorf("%s: got %s, want %s: %v", c.keys, got, c.want, stack.Report.With(compose.Refused))
		}
	}
}

func TestAComposeFileOfOneService(t *testing.T) {
	_, stack := translate(t, repository(t, shopURL, fileName, `{"dockerComposeFile": "compose.yaml", "service": "app"}`, ".devcontainer/compose.yaml",
		`{services: {app: {image: a, volumes: ["..:/workspaces/shop", "modules:/workspaces/shop/node_modules"]}}, volumes: {modules: {}}}`))
	if problems := stack.Spec.ServiceProblems("acme"); len(problems)+len(stack.Report.With(compose.Refused))+len(stack.Spec.Volumes) > 0 {
		t.Errorf("%v %v %v", problems, stack.Report, stack.Spec.Volumes)
	}
}

func TestNoValueOfDotEnvIsInTheRuntime(t *testing.T) {
	_, stack := translate(t, repository(t, shopURL, fileName, `{"dockerComposeFile": "compose.yaml", "service": "app"}`,
		".devcontainer/.env", "A=hidden-1", ".devcontainer/app.env", "B=hidden-2", ".devcontainer/compose.yaml",
		`services: {app: {image: a, environment: [A], env_file: app.env, command: "run ${A}", healthcheck: {test: "check ${A}"}}}`))
	wantIn(t, fmt.Sprintf("%s", stack.RuntimeSecret), "A:hidden-1", "B:hidden-2")
	wantIn(t, fmt.Sprintf("%s", stack.Secret), "COMPOSE_COMMAND_1:hidden-1", "COMPOSE_HEALTHCHECK_0:check hidden-1")
	wantIn(t, string(must(yaml.Marshal(stack.Spec.Runtime))), "$(COMPOSE_COMMAND_1)", "name: COMPOSE_COMMAND_1")
	if public := string(must(yaml.Marshal(stack.Spec))) + fmt.Sprint(stack.Report); strings.Contains(public, "hidden") {
		t.Errorf("a value is public:\n%s", public)
	}
}

func TestAllRefusedKeysAreReportedTogether(t *testing.T) {
	_, stack := translate(t, repository(t, "git@git.example.com:acme/shop.git", fileName,
		`{"image": "a", "privileged": true, "runArgs": ["--device", "/dev/kvm"], "containerEnv": {"a b": ""}}`))
	wantIn(t, fmt.Sprint(stack.Report.With(compose.Refused)), "--repository-secret", "privileged", "--device", `"a b"`)
}

func TestInvalidFileReportsTheCause(t *testing.T) {
	for text, want := range map[string]string{
		"":                                     "the file is empty",
		"{\n\"image\": \"a\"\n\"name\": 1}":    "line 3",
		"{\n\"image\": \"K\xf6ln\"}":           "Line 2 has a character in another encoding",
		"[]":                                   "one object",
		"{}":                                   "set one of the keys image",
		`{"image": ["a"]}`:                     "image cannot be of the type array",
		`{"image": "a", "onCreateCommand": 1}`: "onCreateCommand cannot be of the type number",
		`{"build": {"args": {"A": []}}}`:       "build.args.A cannot be of the type array",
		`{"image": {"name": "a"}}`:             "image cannot be of the type object",
		`{"dockerComposeFile": "a"}`:           `set "service" to`,
		`{"image": "a:${templateOption:b}"}`:   "the file is a template",
		strings.Repeat("[", 20000):             "more than 10000",
	} {
		wantIn(t, fmt.Sprint((&File{}).parse([]byte(text))), want)
	}
}

func FuzzAFileIsTranslatedOrRefused(f *testing.F) {
	f.Add(`{"image": "a", "workspaceFolder": "/", "runArgs": ["-e"], "mounts": [null, "", {}], "forwardPorts": [null]}`)
	f.Add(`{"build": {"dockerfile": "D", "args": {"a": true}}, "remoteEnv": {"A": "${containerEnv:B}", "C": null}, "onCreateCommand": {"a": null}}`)
	f.Fuzz(func(t *testing.T, text string) {
		p := &Plan{File: &File{Path: "/a/b.json"}, wanted: "/workspaces/a"}
		if p.parse([]byte(text)) != nil {
			return
		}
		p.Folder = p.text(p.WorkspaceFolder)
		p.place()
		stack := compose.NewStack("a")
		if p.Apply(stack, ""); len(stack.Report) < len(p.keys) || !within(p.Folder, p.root) {
			t.Errorf("the folder is %s, and the report has %v", p.Folder, stack.Report)
		}
	})
}

func TestAMachineNeedsACopyInsteadOfAClone(t *testing.T) {
	_, stack := translate(t, repository(t, "https://git.example.com/acme/shop.git", fileName, `{"image": "a"}`), func(p *Plan) { p.OnMachine = true })
	wantIn(t, fmt.Sprint(stack.Report.With(compose.Refused)), "pass --copy")
}

func TestAPasswordInALifecycleCommandStaysOutOfTheClaim(t *testing.T) {
	_, stack := translate(t, repository(t, shopURL, fileName, `{"image": "x", "postCreateCommand": "migrate postgres://app:hush@db/shop"}`))
	if claim := string(must(yaml.Marshal(stack.Spec))); strings.Contains(claim, "hush") || !strings.Contains(claim, "$DEVCONTAINER_POSTCREATECOMMAND") {
		t.Errorf("the claim is:\n%s", claim)
	}
}
