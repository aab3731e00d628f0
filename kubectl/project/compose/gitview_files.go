package compose

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/kubectl/project/syncdir"
)

// isAbsent reports whether a file was recorded as a secret input, and is missing from this checkout. g may be nil.
func (g *gitView) isAbsent(name string) bool {
	if !g.isInput(name) {
		return false
	}
	_, err := os.Stat(name)
	return errors.Is(err, fs.ErrNotExist)
}

// isInput reports whether a file was recorded as a secret input. g may be nil.
func (g *gitView) isInput(name string) bool {
	if g == nil {
		return false
	}
	_, isRecorded := g.earlier.Files[g.relative(name)]
	return isRecorded
}

// completeBind adds the absent files to a classified bind mount, and records the mount if it has uncommitted files. g may be nil.
func (g *gitView) completeBind(b *bind) {
	if g == nil || !slices.Contains([]bindKind{bindSettings, bindData, bindEmpty}, b.kind) {
		return
	}
	source := g.relative(b.Source)
	for name := range g.earlier.Files {
		below, isBelow := strings.CutPrefix(name+"/", source+"/")
		file := localFile{path: filepath.Join(b.Source, below), below: strings.TrimSuffix(below, "/")}
		if isBelow && slices.Contains(g.earlier.Mounts, source) && g.isAbsent(file.path) {
			b.kind = bindSettings
			b.folder = below != ""
			b.files = append(b.files, file)
		}
	}
	slices.SortFunc(b.files, func(a, b localFile) int { return strings.Compare(a.below, b.below) })
	if slices.ContainsFunc(b.files, func(f localFile) bool { return !g.isTracked(f.path) }) {
		g.found.Mounts = append(g.found.Mounts, source)
	}
}

// readFile returns the content of a file that a service mounts. With a git view, it also records whether the file is committed, and it
// returns a placeholder for an absent file.
func (p *Project) readFile(file *localFile) ([]byte, error) {
	content, err := readSmall(file.path)
	g := p.git
	if g == nil {
		return content, err
	}
	name := g.relative(file.path)
	if g.isAbsent(file.path) {
		file.executable = g.earlier.Files[name]
		g.found.Files[name] = file.executable
		return []byte(g.withhold("file", input{name: name})), nil
	}
	if !g.isTracked(file.path) {
		g.found.Files[name] = file.executable
	} else if !p.isSecretFile(file.path) && !syncdir.HasPrivateKey(content) {
		g.committedFiles[names.ComposeFileKey(p.displayFilePath(*file))] = true
		content = g.asCommitted(file.path, content)
	}
	return content, err
}

// linkTarget returns the target of a symbolic link that git has checked out as a text file, as it does on Windows. It returns name for
// any other file, and without a git view.
func (p *Project) linkTarget(name string) string {
	const maxLinks = 8
	for i := 0; i < maxLinks && p.git != nil && p.holds(name) && p.git.modeOf(name) == fs.ModeSymlink; i++ {
		text, err := readSmall(name)
		if err != nil {
			break
		}
		if target := string(text); path.IsAbs(target) {
			name = target
		} else {
			name = filepath.Join(filepath.Dir(name), target)
		}
	}
	return name
}

// isExecutable reports whether a file is mounted as an executable. In a manifest, only git's mode counts for a tracked file, so that every
// checkout gives the same manifest.
func (s *service) isExecutable(key string, file localFile) bool {
	// Windows has no executable bit, so check the file's header there.
	here := file.executable || s.project.system == "windows" && syncdir.HasExecutableHeader(file.path)
	g := s.project.git
	if g == nil || file.declaredExecutable || !g.isTracked(file.path) {
		return here
	}
	inGit := g.modeOf(file.path)&0o100 != 0
	if here && !inGit && syncdir.HasExecutableHeader(file.path) {
		s.changed(key, "%s is not executable in git, and so not in the manifest; to change that, run git update-index --chmod=+x %[1]s", s.project.displayFilePath(file))
	}
	return inGit
}

// asCommitted returns the content of a tracked file with the line endings that git stores, so that every checkout gives the same manifest.
func (g *gitView) asCommitted(name string, content []byte) []byte {
	crlf := []byte("\r\n")
	if !bytes.Contains(content, crlf) || !g.isConverted(name) {
		return content
	}
	return bytes.ReplaceAll(content, crlf, []byte("\n"))
}

// checkMounts rejects the mount of a tracked file that is missing from the working tree, which would be translated to an empty volume.
func (g *gitView) checkMounts(p *Project) error {
	for _, service := range p.ServiceNames() {
		for _, b := range p.binds[service] {
			_, err := os.Stat(b.Source)
			if errors.Is(err, fs.ErrNotExist) && g.isTracked(b.Source) {
				return fmt.Errorf("%s mounts %s, which git tracks but which does not exist: restore the file, or correct the compose file", service, g.relative(b.Source))
			}
		}
	}
	return nil
}

// isSecretFile reports whether the compose file lists a file under the key "secrets".
func (p *Project) isSecretFile(name string) bool {
	for _, secret := range p.Secrets {
		if secret.File != "" && resolved(secret.File) == resolved(name) {
			return true
		}
	}
	return false
}
