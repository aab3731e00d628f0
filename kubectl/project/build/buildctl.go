package build

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/agent/builder"
	"github.com/steading-dev/steading/internal/textfile"
)

// Subdirectories of the image's directory in the builder.
const contextFolder, namedFolder, copiesFolder = "context", "named", "copies"

// job translates the docker build flags and contexts into a buildctl job.
func (j remoteJob) job() (builder.Job, sshAgents, error) {
	t := &translation{remoteJob: j, lists: map[string][]string{}, agents: sshAgents{}}
	t.Secrets = map[string][]byte{}
	t.option("platform", strings.Join(j.platforms, ","))
	if j.afresh {
		t.option("image-resolve-mode", "pull")
	}
	if err := t.contexts(); err != nil {
		return builder.Job{}, nil, err
	}
	for _, flag := range slices.Concat(j.Settings, j.Aids) {
		name, value, _ := strings.Cut(flag, "=")
		if err := t.flag(name, value); err != nil {
			return builder.Job{}, nil, err
		}
	}
	for _, name := range slices.Sorted(maps.Keys(t.lists)) {
		t.option(name, strings.Join(t.lists[name], ","))
	}
	return t.Job, t.agents, nil
}

// layerJob returns a job that adds the recipe's Copies as layers on top of base, the result of the main build.
func (j remoteJob) layerJob(base builder.Result) builder.Job {
	t := &translation{remoteJob: j}
	t.Dockerfile = copyingDockerfile(builder.Base, base.User, "--from="+copiesFolder+" ", j.Copies)
	t.option("platform", strings.Join(j.platforms, ","))
	t.option("context:"+builder.Base, "oci-layout://"+builder.Base+"@"+base.Digest)
	// Pass the copies as a named context. BuildKit caches only one version of the main context, and these files should not replace that
	// version.
	t.local(copiesFolder, copiesFolder)
	t.option("context:"+copiesFolder, "local:"+copiesFolder)
	t.local("context", contextFolder)
	return t.Job
}

type translation struct {
	builder.Job

	remoteJob remoteJob
	// lists collects the values of the buildctl options that take a comma-separated list.
	lists  map[string][]string
	agents sshAgents
}

func (t *translation) option(name, value string) { t.Args = append(t.Args, "--opt="+name+"="+value) }

// local registers a transferred directory as a named local source.
func (t *translation) local(name, folder string) { t.Args = append(t.Args, "--local="+name+"="+folder) }

func (t *translation) contexts() (err error) {
	r := t.remoteJob.Recipe
	for i, name := range slices.Sorted(maps.Keys(r.Contexts)) {
		switch source := r.Contexts[name]; {
		case strings.HasPrefix(source, "oci-layout:"):
			return fmt.Errorf("build context %s is a local image: push that image to a registry%s", name, t.remoteJob.cluster.orDocker())
		case filepath.IsAbs(source):
			t.local(namedFolder+strconv.Itoa(i), namedFolder+"/"+strconv.Itoa(i))
			t.option("context:"+name, "local:"+namedFolder+strconv.Itoa(i))
		default:
			t.option("context:"+name, source)
		}
	}
	if r.Context == "" || filepath.IsAbs(r.Context) {
		t.local("context", contextFolder)
	} else {
		t.option("context", r.Context)
	}
	switch {
	case r.Context == "":
		t.Dockerfile = []byte("FROM " + r.From + "\n")
	case r.rewritten+r.Inline != "":
		t.Dockerfile = []byte(cmp.Or(r.rewritten, r.Inline))
	case filepath.IsAbs(r.dockerfile()):
		t.Dockerfile, err = textfile.Read(r.dockerfile())
	default:
		t.option("filename", cmp.Or(r.Dockerfile, "Dockerfile"))
	}
	return err
}

// flag translates one of the docker build flags that [RecipeOf] generates.
func (t *translation) flag(name, value string) error {
	switch name {
	case "--target", "--shm-size":
		t.option(name[2:], value)
	case "--build-arg", "--label":
		t.Args = append(t.Args, "--opt="+name[2:]+":"+value)
	case "--no-cache":
		t.lists["no-cache"] = []string{} // An empty list disables the cache for all stages.
	case "--no-cache-filter":
		t.lists["no-cache"] = append(t.lists["no-cache"], value)
	case "--pull":
		t.option("image-resolve-mode", "pull")
	case "--ulimit":
		t.lists["ulimit"] = append(t.lists["ulimit"], value)
	case "--add-host":
		t.lists["add-hosts"] = append(t.lists["add-hosts"], strings.Replace(value, ":", "=", 1))
	case "--cache-from":
		if !strings.Contains(value, "=") {
			value = "type=registry,ref=" + value
		}
		t.Args = append(t.Args, "--import-cache="+value)
	case "--cache-to":
		t.leaveOut("cache_to, since the builder keeps its own cache")
	case "--network":
		if value == "none" { // Any other value uses the builder's network.
			t.option("force-network-mode", value)
		}
	case "--secret":
		return t.secret(value)
	case "--ssh":
		return t.ssh(value)
	default:
		return fmt.Errorf("the builder in the cluster does not support %s %s: remove that option from the build%s", name, value, t.remoteJob.cluster.orDocker())
	}
	return nil
}

func (t *translation) leaveOut(what string) { _, _ = fmt.Fprintln(t.remoteJob.log, "left out:", what) }

// secret translates a --secret value: id=ID,src=FILE or id=ID,env=VARIABLE.
func (t *translation) secret(text string) (err error) {
	id, file, inFile := strings.Cut(strings.TrimPrefix(text, "id="), ",src=")
	id, variable, _ := strings.Cut(id, ",env=")
	switch {
	case t.remoteJob.cluster.Untrusted:
		t.leaveOut("secret " + id + ", since this build is not trusted")
	case inFile:
		t.Secrets[id], err = os.ReadFile(file) //nolint:gosec // A file of the caller's project.
		if err != nil {
			return fmt.Errorf("cannot read secret %s: %w", id, err)
		}
	default:
		for _, entry := range t.remoteJob.Env {
			if value, found := strings.CutPrefix(entry, variable+"="); found {
				t.Secrets[id] = []byte(value)
			}
		}
	}
	return err
}

// ssh translates an --ssh value: ID or ID=PATH.
func (t *translation) ssh(text string) (err error) {
	id, paths, _ := strings.Cut(text, "=")
	if t.remoteJob.cluster.Untrusted {
		t.leaveOut("ssh " + id + ", since this build is not trusted")
		return nil
	}
	t.agents[id], err = sshAgentOf(paths)
	if err != nil {
		return fmt.Errorf("cannot provide the SSH key or agent %s to the build: %w", id, err)
	}
	t.SSH = append(t.SSH, id)
	return nil
}
