package preview

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"

	"github.com/steading-dev/steading/kubectl/compose"
	"github.com/steading-dev/steading/kubectl/project"
)

// readTrusted reads the compose files of the checkout. It looks for none above it, where other jobs write.
func (c checkout) readTrusted(ctx context.Context, given compose.Source) (*project.Project, error) {
	source := compose.Source{Profiles: given.Profiles, EnvFiles: given.EnvFiles}
	for _, name := range given.Files {
		found := c.first([]string{name})
		if !filepath.IsLocal(name) || len(found) == 0 {
			return nil, fmt.Errorf("the trusted branch has no %s: merge it first, and write its path from the top of the repository", name)
		}
		source.Files = append(source.Files, found...)
	}
	if len(given.Files) == 0 {
		source.Files = c.first(cli.DefaultFileNames)
		if len(source.Files) == 0 {
			return nil, errors.New("the trusted branch has no compose.yaml at its top: merge one first, or name another with --file")
		}
		source.Files = append(source.Files, c.first(cli.DefaultOverrideFileNames)...)
	}
	loaded, err := compose.Load(ctx, source)
	if err != nil {
		return nil, err
	}
	p := &project.Project{Name: loaded.Name, Folder: loaded.WorkingDir, Compose: loaded}
	for _, file := range loaded.ComposeFiles { // They are only shown, to readers who know the repository and not the job's folder.
		p.Files = append(p.Files, strings.TrimPrefix(file, string(c)+string(filepath.Separator)))
	}
	return p, nil
}

// first returns the path of the first file that the checkout has, or none.
func (c checkout) first(names []string) []string {
	for _, name := range names {
		file := filepath.Join(string(c), name)
		if _, err := os.Stat(file); err == nil {
			return []string{file}
		}
	}
	return nil
}
