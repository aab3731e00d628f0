package local

import (
	"archive/tar"
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"os"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"

	"github.com/steading-dev/steading/local/toolchain"
)

// idMappers lists the binaries that write a user namespace's ID mappings, each with the number of the file capability that it needs. If
// they used the setuid bit instead of a file capability, they would also need CAP_SYS_ADMIN.
var idMappers = []struct {
	file       string
	capability uint
}{{"/usr/bin/newgidmap", 6}, {"/usr/bin/newuidmap", 7}}

// buildKitImage is the name of the builders' image in a plane's registry.
const buildKitImage = "local/buildkit:rootless"

// BuildKitImage returns the name that [Registry.PushBuildKit] gives its image.
func (r *Registry) BuildKitImage() string { return r.host + "/" + buildKitImage }

// PushBuildKit builds and pushes an image with the layout of BuildKit's rootless image, and returns its full name. The image has no git and
// no emulators.
func (r *Registry) PushBuildKit(ctx context.Context, progress func(string)) (string, error) {
	// The compilation takes minutes, during which the platform's API server must keep responding.
	tools, err := toolchain.Get(ctx, toolchain.Options{LowPriority: true, Progress: progress}, toolchain.BuildKit, toolchain.Buildctl)
	if err != nil {
		return "", err
	}
	runc := "/usr/sbin/runc"
	if !exists(runc) && exists("/usr/bin/runc") { // Docker's own packages install runc there.
		runc = "/usr/bin/runc"
	}
	programs := []Program{
		{File: tools.Path(toolchain.BuildKit), As: "/usr/bin/buildkitd"}, {File: tools.Path(toolchain.Buildctl), As: "/usr/bin/buildctl"},
		{File: "/usr/bin/rootlesskit", Debian: "rootlesskit"}, {File: runc, Debian: "runc"},
		{File: "/etc/ssl/certs/ca-certificates.crt", Debian: "ca-certificates"},
	}
	for _, m := range idMappers {
		programs = append(programs, Program{File: m.file, Debian: "uidmap"})
	}
	image, err := programImage(ctx, progress, buildKitImage, programs)
	if err != nil {
		return "", err
	}
	image, err = withRootlessUser(image)
	if err != nil {
		return "", fmt.Errorf("cannot build the image %s: %w", buildKitImage, err)
	}
	tag, err := name.NewTag(r.BuildKitImage())
	if err != nil {
		return "", err
	}
	return tag.String(), PushIndex(ctx, tag, image)
}

func withRootlessUser(image v1.Image) (v1.Image, error) {
	files, err := rootlessFiles()
	if err != nil {
		return nil, err
	}
	image, err = mutate.AppendLayers(image, static.NewLayer(files, types.DockerUncompressedLayer))
	if err != nil {
		return nil, err
	}
	return mutate.Config(image, v1.Config{
		User: "1000:1000", Entrypoint: []string{"rootlesskit", "buildkitd"}, Volumes: map[string]struct{}{"/home/user/.local/share/buildkit": {}},
		Env: []string{"PATH=/usr/sbin:/usr/bin:/bin", "HOME=/home/user", "USER=user", "XDG_RUNTIME_DIR=/run/user/1000", "TMPDIR=/home/user/.local/tmp"},
	})
}

// rootlessFiles returns a tar archive with the non-root user's account files, directories and subordinate ID ranges, and the idMappers
// binaries.
func rootlessFiles() (_ []byte, err error) {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	add := func(h tar.Header, content string) { // Errors are ignored here, because w.Close returns the first error.
		h.Size = int64(len(content))
		_ = w.WriteHeader(&h)
		_, _ = w.Write([]byte(content))
	}
	add(tar.Header{Name: "etc/passwd", Mode: 0o644}, "root:x:0:0::/:/bin/sh\nuser:x:1000:1000::/home/user:/bin/sh\n")
	add(tar.Header{Name: "etc/group", Mode: 0o644}, "root:x:0:\nuser:x:1000:\n")
	add(tar.Header{Name: "etc/subuid", Mode: 0o644}, "user:100000:65536\n")
	add(tar.Header{Name: "etc/subgid", Mode: 0o644}, "user:100000:65536\n")
	for _, folder := range []string{"run/user/1000/", "home/user/", "home/user/.local/", "home/user/.local/tmp/", "home/user/.local/share/"} {
		add(tar.Header{Name: folder, Mode: 0o755, Uid: 1000, Gid: 1000}, "")
	}
	for _, m := range idMappers {
		// This is a vfs_cap_data of revision 2, in which the capability is permitted and effective.
		permitted, _ := binary.Append(nil, binary.LittleEndian, [5]uint32{0x02000001, 1 << m.capability})
		program, unread := os.ReadFile(m.file)
		err = errors.Join(err, unread)
		add(tar.Header{Name: m.file[1:], Mode: 0o755, PAXRecords: map[string]string{"SCHILY.xattr.security.capability": string(permitted)}}, string(program))
	}
	err = errors.Join(err, w.Close())
	return b.Bytes(), err
}
