package compose

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestAHealthCheckGetsDockersTimeout(t *testing.T) {
	for keys, want := range map[string]int32{"": 30, "timeout: 45s": 45, "timeout: 10500ms": 11, "timeout: 10s": 0, "timeout: 2s": 0, "timeout: 1h": 600} {
		s := translate(t, files{"compose.yaml": "services: {a: {image: x, healthcheck: {test: a, " + keys + "}}}"})
		if got := s.Spec.Services[0].Ready.TimeoutSeconds; got != want {
			t.Errorf("%q gives timeoutSeconds %d, want %d", keys, got, want)
		}
	}
}

// As reported in containerd/nerdctl#344.
func TestUlimitsAreTranslated(t *testing.T) {
	s := translate(t, files{"compose.yaml": "services: {a: {image: x, ulimits: {nproc: 512, core: 0, memlock: {soft: -1, hard: -1}, nofile: {soft: 10, hard: 20}}}}"})
	s.want(t, Changed, "a ulimits: a limit above the node's hard limit is lowered")
	want := []steading.Ulimit{{Name: "core"}, {Name: "memlock", Soft: -1, Hard: -1}, {Name: "nofile", Soft: 10, Hard: 20}, {Name: "nproc", Soft: 512, Hard: 512}}
	if diff := cmp.Diff(want, s.Spec.Services[0].Ulimits); diff != "" {
		t.Error(diff)
	}
	s = translate(t, files{"compose.yaml": "services: {a: {image: x, ulimits: {files: 1, nofile: {soft: 20, hard: 10}}}}"})
	s.want(t, Refused, `"files" is not a limit`, "the soft limit of nofile exceeds its hard limit")
}

func TestTheHostsSharedMemoryBecomesShmSize(t *testing.T) {
	for keys, want := range map[string]steading.Bytes{"ipc: host": "2Gi", "volumes: [/dev/shm:/dev/shm]": "2Gi", "ipc: host, shm_size: 1g": "1024Mi"} {
		s := translate(t, files{"compose.yaml": "services: {a: {image: x, " + keys + "}}"})
		s.want(t, Changed, "as with shm_size: "+string(want))
		if got := s.Spec.Services[0]; got.ShmSize != want || len(got.Mounts) > 0 {
			t.Errorf("%s gives shmSize %q and the mounts %v", keys, got.ShmSize, got.Mounts)
		}
	}
	translate(t, files{"compose.yaml": "services: {a: {image: x, volumes: [/dev/shm/a:/a]}}"}).want(t, Refused, "use shm_size or tmpfs")
}

func TestAMountedGitDirectoryIsNeitherStoredNorBuiltIn(t *testing.T) {
	p := load(t, files{
		"compose.yaml":           `services: {a: {image: x, volumes: ["./vendor/lib/.git:/src/.git:ro", "./vendor/lib/.git/config:/config"]}}`,
		"vendor/lib/.git/config": "token",
	}.write(t))
	s := Translate(p, Options{Name: "shop"})
	s.want(t, Changed, "./vendor/lib/.git is not mounted, since git's history is never sent", "./vendor/lib/.git/config is not mounted")
	if len(s.Secret)+len(p.Builds()) > 0 {
		t.Errorf("the Secret has %d keys, and there are %d builds", len(s.Secret), len(p.Builds()))
	}
}

func TestDockersResolverIsFoundInABuild(t *testing.T) {
	s := translate(t, files{
		"compose.yaml": `services:
  a-copied: {build: proxy}
  b-inline: {build: {context: ., dockerfile_inline: "FROM nginx\nRUN echo 'resolver 127.0.0.11;' >/etc/nginx/dns"}}
  c-stated: {image: x, x-steading: {dockerResolver: true}}
  d-other: {build: .}`,
		"proxy/Dockerfile": "FROM nginx\nCOPY --chown=1 [\"sites\", \"/etc/nginx/conf.d/\"]\n", "proxy/sites/shop": "resolver 127.0.0.11;",
		"Dockerfile": "FROM node\nCOPY . /app\nCOPY --from=other proxy /etc/proxy\n",
	})
	s.want(t, Changed, "a-copied build: ./proxy/sites/shop contains docker's resolver")
	for _, service := range s.Spec.Services {
		if service.DockerResolver == (service.Name == "d-other") {
			t.Errorf("%s has dockerResolver: %t", service.Name, service.DockerResolver)
		}
	}
}

func TestAVolumeWithAnotherNameIsAnotherVolume(t *testing.T) {
	var environment Binding
	up := func(name string) string {
		p := load(t, files{"compose.yaml": "services: {db: {image: x, volumes: [data:/data]}}\nvolumes: {data: {" + name + "}}"}.write(t))
		p.Bind(environment)
		s := Translate(p, Options{Name: "shop"})
		if len(s.VolumeNames) > 0 {
			environment.VolumeNames = s.VolumeNames
		}
		environment.Volumes = append(environment.Volumes, s.Spec.Volumes[0].Name)
		return s.Spec.Volumes[0].Name
	}
	environment.Volumes = []string{"data"} // An earlier release created the volume, and recorded no name.
	got := []string{up("name: main"), up("name: trial"), up(""), up("name: main"), up("name: trial")}
	if want := []string{"data", got[1], got[2], "data", got[1]}; !slices.Equal(got, want) || len(slices.Compact(got[:3])) != 3 {
		t.Errorf("the volumes are %q, want one for each name, beginning with data", got)
	}
}
