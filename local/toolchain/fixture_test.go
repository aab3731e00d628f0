package toolchain

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"crypto/sha512"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// A machine has an empty cache, a mirror of the release sites, and a source tree with tiny modules in place of the tools' modules. Every
// binary prints its source and its name.
type machine struct {
	*Cache
	files    map[string][]byte // the mirror's files, by URL
	serve    func(w http.ResponseWriter, r *http.Request, file []byte)
	requests atomic.Int64
	said     strings.Builder
}

func newMachine(t *testing.T, sources string) *machine {
	t.Helper()
	m := &machine{files: releases(t), serve: func(w http.ResponseWriter, _ *http.Request, file []byte) { _, _ = w.Write(file) }}
	mirror := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		m.requests.Add(1)
		if file, ok := m.files[strings.TrimPrefix(r.URL.Path, "/")]; ok {
			m.serve(w, r, file)
		} else {
			http.NotFound(w, r)
		}
	}))
	t.Cleanup(mirror.Close)
	t.Setenv(MirrorVariable, mirror.URL)
	t.Setenv(SourcesVariable, sources)
	t.Setenv("GOPROXY", "off")
	var err error
	m.Cache, err = Open(t.Context(), Options{FixedPorts: true, Progress: func(line string) { m.said.WriteString(line + "\n") }})
	check(t, err)
	m.root, m.dir, m.pins, m.timeout = sourceTree(t), t.TempDir(), pins{}, time.Minute
	for address, file := range m.files {
		m.pins[address] = fmt.Sprintf("%x", sha256.Sum256(file))
		if strings.HasPrefix(address, "dl.k8s.io/") {
			m.pins[address] = fmt.Sprintf("%x", sha512.Sum512(file))
		}
	}
	return m
}

// releases returns fake release files, in the layout in which the projects publish them.
func releases(t *testing.T) map[string][]byte {
	t.Helper()
	files := map[string][]byte{}
	for _, arch := range architectures {
		etcd := "etcd-" + etcdVersion + "-linux-" + arch
		files["github.com/etcd-io/etcd/releases/download/"+etcdVersion+"/"+etcd+".tar.gz"] = archive(t, etcd, "etcdctl", "etcd")
		files["dl.k8s.io/"+kubernetesVersion+"/kubernetes-server-linux-"+arch+".tar.gz"] = archive(t, "kubernetes/server/bin",
			"kube-apiserver.tar", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubeadm", "kubectl", "kubelet", "kube-proxy")
		files["github.com/kubernetes-sigs/kwok/releases/download/"+kwokVersion+"/kwok-linux-"+arch] = script(Release, KWOK)
		files["releases.crossplane.io/stable/"+CrossplaneVersion+"/bin/linux_"+arch+"/crossplane"] = script(Release, Crossplane)
	}
	return files
}

func script(source Source, tool Tool) []byte {
	return fmt.Appendf(nil, "#!/bin/sh\necho %s %s\n", source, tool)
}

func archive(t *testing.T, folder string, tools ...Tool) []byte {
	t.Helper()
	var b bytes.Buffer
	zipped := gzip.NewWriter(&b)
	entries := tar.NewWriter(zipped)
	for _, tool := range tools {
		content := script(Release, tool)
		check(t, entries.WriteHeader(&tar.Header{Name: folder + "/" + string(tool), Mode: 0o755, Size: int64(len(content))}))
		_, err := entries.Write(content)
		check(t, err)
	}
	check(t, entries.Close())
	check(t, zipped.Close())
	return b.Bytes()
}

func sourceTree(t *testing.T) string {
	t.Helper()
	root := t.TempDir()
	write(t, root+"/go.mod", "module "+modulePath+"\ngo 1.26\n")
	modules := map[Tool]string{Etcd: recipes[Etcd].command, Kubectl: "k8s.io/kubernetes", KWOK: recipes[KWOK].source, Crossplane: recipes[Crossplane].source}
	for tool, module := range modules {
		r := recipes[tool]
		dir := root + "/local/tools/" + r.module
		write(t, dir+"/go.mod", "module "+module+"\ngo 1.26\n")
		write(t, dir+strings.TrimPrefix(r.command, module)+"/main.go", fmt.Sprintf("package main\nfunc main() { println(%q, %q) }\n", Build, tool))
		for _, asset := range r.assets {
			write(t, dir+"/"+asset+"/a.yaml", "")
		}
	}
	return root
}

// addInstaller puts a fake micromamba on PATH that copies binaries into its prefix. It pins the binaries' checksums, and returns their
// directory.
func (m *machine) addInstaller(t *testing.T) string {
	t.Helper()
	kubernetes, gitea, traefik := condaVersion, giteaVersion, traefikVersion
	condaVersion = map[string]string{runtime.GOARCH: "1.2.3=build"}
	giteaVersion = map[string]string{runtime.GOARCH: "4.5.6=build"}
	traefikVersion = giteaVersion
	t.Cleanup(func() { condaVersion, giteaVersion, traefikVersion = kubernetes, gitea, traefik })
	dir := t.TempDir()
	for _, tool := range append([]Tool{Gitea, Traefik}, projectOf(Kubectl).tools...) {
		write(t, dir+"/package/bin/"+string(tool), string(script(Conda, tool)))
		m.pins[condaFile(tool, runtime.GOARCH)] = fmt.Sprintf("%x", sha256.Sum256(script(Conda, tool)))
	}
	write(t, dir+"/micromamba", `#!/bin/sh
case "$*" in *"--override-channels --channel conda-forge --prefix "*" kubernetes-server=1.2.3=build"* | *"=4.5.6=build") ;; *) exit 2 ;; esac
while [ "$1" != --prefix ]; do shift; done
cp -r "${0%/*}/package" "$2"
`)
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	return dir + "/package/bin"
}

// wantFrom gets the tools, and runs each to check that it comes from the given source.
func (m *machine) wantFrom(t *testing.T, source Source, tools ...Tool) *Toolchain {
	t.Helper()
	got, err := m.Get(t.Context(), tools...)
	check(t, err)
	for _, tool := range tools {
		out, err := exec.Command(got.Path(tool)).CombinedOutput()
		if want := fmt.Sprintln(source, tool); err != nil || string(out) != want {
			t.Fatalf("got %q and error %v, want %q, after:\n%s", out, err, want, &m.said)
		}
	}
	return got
}

func (m *machine) wantSaid(t *testing.T, want string) {
	t.Helper()
	if !strings.Contains(m.said.String(), want) {
		t.Errorf("want %q in the progress:\n%s", want, &m.said)
	}
}

func (m *machine) wantRequests(t *testing.T, want int64) {
	t.Helper()
	if got := m.requests.Load(); got != want {
		t.Errorf("got %d requests, want %d", got, want)
	}
}

func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got error %v, want one with %q", err, want)
	}
}

func write(t *testing.T, file, content string) {
	t.Helper()
	check(t, os.MkdirAll(filepath.Dir(file), 0o700))
	check(t, os.WriteFile(file, []byte(content), 0o700))
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
