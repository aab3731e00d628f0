package build

import (
	"archive/tar"
	"io"
	"runtime"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
)

func pushBase(t *testing.T, architecture string, entries ...entry) string {
	t.Helper()
	files, err := layer(entries...)
	if err != nil {
		t.Fatal(err)
	}
	image, err := platformImage(v1.Platform{OS: "linux", Architecture: architecture}, v1.Config{Cmd: []string{"sh"}, Env: []string{"PATH=/opt/bin:/bin", "LANG=C.UTF-8", "HOME=/root"}})
	if err == nil {
		image, err = mutate.AppendLayers(image, files)
	}
	if err != nil {
		t.Fatal(err)
	}
	tag, err := name.NewTag(serve(t) + "/base:1")
	if err == nil {
		err = remote.Write(tag, image)
	}
	if err != nil {
		t.Fatal(err)
	}
	return tag.String()
}

func TestTheDefaultImageHasItsBasesShellAndAccounts(t *testing.T) {
	here := v1.Platform{OS: "linux", Architecture: runtime.GOARCH}
	o := Options{RepoDir: tree(t, nil), Base: pushBase(t, runtime.GOARCH,
		entry{name: "usr/bin/bash", mode: 0o755}, entry{name: "usr/bin/sh", mode: 0o755},
		entry{name: "etc/passwd", mode: 0o644, content: []byte("root:x:0:0::/root:/bin/bash\nnonroot:x:65532:65532::/:/sbin/nologin\n_apt:x:42:65534::/:/sbin/nologin")},
	)}
	image, err := o.imageOnBase(t.Context(), here)
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for archive := tar.NewReader(mutate.Extract(image)); ; {
		h, err := archive.Next()
		if err != nil {
			break
		}
		content, _ := io.ReadAll(archive)
		files[h.Name] = string(content)
	}
	const accounts = "root:x:0:0::/root:/bin/bash\n_apt:x:42:65534::/:/sbin/nologin\nsteading:x:65532:65532:steading:/home/steading:/usr/bin/bash\n"
	if _, found := files["usr/bin/bash"]; !found || files["usr/local/bin/devops"] == "" || files["etc/passwd"] != accounts {
		t.Errorf("bash is there: %t; the accounts are:\n%s", found, files["etc/passwd"])
	}
	config, err := image.ConfigFile()
	if err != nil {
		t.Fatal(err)
	}
	want := []string{"PATH=/opt/bin:/bin", "LANG=C.UTF-8", "SSL_CERT_FILE=" + certificates, "HOME=" + home}
	if diff := cmp.Diff(want, config.Config.Env); diff != "" || config.Config.Cmd != nil {
		t.Errorf("the arguments are %q, and the variables differ:\n%s", config.Config.Cmd, diff)
	}
	if config.Config.WorkingDir != home {
		t.Errorf("commands start in %s, want the home", config.Config.WorkingDir)
	}

	for want, base := range map[string]string{
		"neither /bin/sh nor bash":  pushBase(t, runtime.GOARCH, entry{name: "program", mode: 0o755}),
		"the image is for s390x":    pushBase(t, "s390x", entry{name: "bin/sh", mode: 0o755}),
		"set BASE to another image": serve(t) + "/absent:1",
	} {
		o.Base = base
		if _, err := o.imageOnBase(t.Context(), here); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
