package v1alpha1

// A ForgeKind is the type of a pool's server, Forgejo or Gitea. Its value is the name of the corresponding field in the RunnerPool's spec.
type ForgeKind string

// The kinds of servers.
const (
	ForgeForgejo ForgeKind = "forgejo"
	ForgeGitea   ForgeKind = "gitea"
)

// Field returns the path of the kind's settings in a claim.
func (k ForgeKind) Field() string { return "spec." + string(k) }

// A Forge holds the type and the settings of a pool's server, taken from spec.forgejo or spec.gitea.
//
// +kubebuilder:object:generate=false
type Forge struct {
	Kind          ForgeKind `json:"-"`
	ForgejoServer `json:"-"`
}

// ForgeOf returns the Gitea server if gitea is not nil, and the Forgejo server otherwise.
func ForgeOf(forgejo ForgejoServer, gitea *ForgejoServer) Forge {
	if gitea != nil {
		return Forge{Kind: ForgeGitea, ForgejoServer: *gitea}
	}
	return Forge{Kind: ForgeForgejo, ForgejoServer: forgejo}
}

// Forge returns the pool's server.
func (s RunnerPoolSpec) Forge() Forge { return ForgeOf(s.Forgejo, s.Gitea) }
