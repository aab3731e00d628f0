package gitea

import (
	"context"
	"fmt"
	"net/http"
)

// gitlinkPatch is a patch that adds a submodule's commit at a path, which Gitea's file API cannot do.
const gitlinkPatch = `diff --git a/%[1]s b/%[1]s
new file mode 160000
--- /dev/null
+++ b/%[1]s
@@ -0,0 +1 @@
+Subproject commit %[2]s
`

// AddSubmodule creates a repository with the given files, and makes it the only submodule of the branch main, at the path name. The new
// repository is public, because a CI job's token cannot read another private repository.
func (r Repository) AddSubmodule(ctx context.Context, name string, files map[string]string) error {
	sub, err := r.server.NewRepository(ctx, name)
	if err != nil {
		return err
	}
	if err := r.server.Call(ctx, http.MethodPatch, "/repos/"+sub.Name, map[string]bool{"private": false}, nil); err != nil {
		return err
	}
	commit, err := sub.Commit(ctx, "main", "", files)
	if err != nil {
		return err
	}
	list := fmt.Sprintf("[submodule %q]\n\tpath = %[1]s\n\turl = ../%[1]s.git\n", name)
	if _, err := r.Commit(ctx, "main", "", map[string]string{".gitmodules": list}); err != nil {
		return err
	}
	patch := map[string]string{"branch": "main", "message": "Add a submodule", "content": fmt.Sprintf(gitlinkPatch, name, commit)}
	return r.server.Call(ctx, http.MethodPost, "/repos/"+r.Name+"/diffpatch", patch, nil)
}

// Blob returns a file of a branch as git stores it. For a file in Git LFS, that is its pointer.
func (r Repository) Blob(ctx context.Context, branch, path string) (string, error) {
	content, err := r.server.send(ctx, http.MethodGet, "/repos/"+r.Name+"/raw/"+path+"?ref="+branch, nil)
	return string(content), err
}
