package build

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"

	"github.com/steading-dev/steading/internal/publicrepo"
)

// PublicByDefault is the warning for a registry prefix on Docker Hub.
const PublicByDefault = "Docker Hub creates public repositories by default, and builds are not pushed to those. " +
	"Set the account's default repository privacy to Private"

// OnDockerHub reports whether the images below a registry prefix are pushed to Docker Hub.
func OnDockerHub(prefix string) bool {
	repository, err := name.NewRepository(prefix + "/image")
	if err != nil || prefix == "" {
		return false
	}
	host := repository.RegistryStr()
	return host == name.DefaultRegistry || host == "registry-1.docker.io" || host == "registry.hub.docker.com"
}

// checkPrivate returns an error if docker would push with a credential to a repository that can be read without one. A registry that takes
// pushes without a credential is open on purpose. For a builder in the cluster, provider-runtime does the check.
func (b *Builder) checkPrivate(ctx context.Context, r Recipe) error {
	if b.inCluster(r) || b.PublicPrefix != "" && strings.HasPrefix(r.Repository, b.PublicPrefix+"/") {
		return nil
	}
	repository, err := name.NewRepository(r.Repository)
	if err != nil {
		return err
	}
	credential, _ := authn.Resolve(ctx, authn.DefaultKeychain, repository) // If the credential helper fails, docker has no credential either.
	if credential == nil || credential == authn.Anonymous {
		return nil
	}
	switch err := publicrepo.Check(ctx, repository, credential); {
	case err == nil:
		return nil
	case errors.Is(err, publicrepo.ErrPublic):
		return fmt.Errorf("cannot push to %s: %w", r.Repository, err)
	default:
		return fmt.Errorf("cannot push to %s: %w. Run docker login %s, create the repository if the registry requires it (as ECR does), "+
			"and make sure that this computer trusts the registry's certificate", r.Repository, err, repository.RegistryStr())
	}
}
