package syncdir

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/kubectl/cli/filename"
)

var (
	// runName matches the names of files that docker reads automatically if they exist, so that even a new file is sensitive.
	runName = regexp.MustCompile(`^((docker-)?compose([.-].*)?[.]ya?ml|(.*[.])?(docker|container)file([.].*)?|.*[.]env)$`)
	// windowsProgram matches the extensions of files that Windows runs or loads regardless of their mode.
	windowsProgram = regexp.MustCompile(`[.](bat|cmd|com|cpl|dll|exe|hta|jse|lnk|msc|msi|pif|ps1|psd1|psm1|reg|scf|scr|url|vbe|vbs|wsf|wsh)$`)
	// composeText matches the content of a YAML file that a compose file may include or extend.
	composeText = regexp.MustCompile(`(?m)^["']?(services|include|volumes|secrets|configs)["']?\s*:`)
)

// isSensitive reports whether applying a change could cause the local machine to run code or send data. It compares folded names, because
// a file system may store the change under another spelling.
func (f *Folder) isSensitive(in *Incoming) bool {
	below, base := filename.FoldPath(filepath.ToSlash(in.Local[len(f.Root):])), filename.Fold(filepath.Base(in.Local))
	if in.Size == 0 && (base == ".keep" || base == ".gitkeep") { // An empty placeholder for git is harmless.
		below = below[:len(below)-len(base)]
	}
	runsHere := in.here.Mode&0o111 != 0
	scanned, found := f.last.files[in.Path]
	if !found { // The file has been renamed since the scan.
		scanned = f.last.files[in.sentAs]
	}
	if scanned.guessed {
		runsHere = scanned.Executable() || scanned.linkAsText
	}
	isYAML := strings.HasSuffix(base, ".yml") || strings.HasSuffix(base, ".yaml")
	return in.Kind == filesync.Link || in.here.Kind == filesync.Link || in.Mode&0o111 != 0 || runsHere ||
		strings.Contains("/"+below, "/.") || runName.MatchString(base) || windowsProgram.MatchString(base) || isYAML && composeText.Match(in.Here) ||
		slices.ContainsFunc(f.Read, func(read string) bool { return samePath(read, in.Local) })
}

func samePath(a, b string) bool {
	return filename.FoldPath(filepath.ToSlash(a)) == filename.FoldPath(filepath.ToSlash(b))
}
