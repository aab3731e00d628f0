package oci

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote/transport"
)

// An Answer states whether an image is published.
type Answer string

// These are the values of Answer.
const (
	// Present means that the registry served the image's manifest.
	Present Answer = "Present"
	// Missing means that the registry returned a definite "not found". Probe trusts this response only if the same credential can read an
	// image that is known to exist.
	Missing Answer = "Missing"
	// Inconclusive is the answer in all other cases.
	Inconclusive Answer = "Inconclusive"
)

// A Finding is the result of a probe.
type Finding struct {
	Answer Answer
	// Message explains the answer. It contains no secrets.
	Message string
}

// Probe checks whether image is published. Many registries respond with "not found" for private images. Probe therefore returns Missing
// only if both of these conditions hold:
//
//   - The same pull secret can read control, which is a known image on the same host.
//   - A credential was sent, or the registry requires none.
func (c Client) Probe(ctx context.Context, control, image string) Finding {
	f := c.probe(ctx, control, image)
	requests.WithLabelValues(operationProbe, map[Answer]string{Present: "ok", Missing: "missing", Inconclusive: "error"}[f.Answer]).Inc()
	return f
}

func (c Client) probe(ctx context.Context, control, image string) Finding {
	controlRepo, controlTag, err := c.tag(control)
	if err != nil {
		return inconclusive("cannot parse the platform's image %s", control)
	}
	repo, tag, err := c.tag(image)
	if err != nil {
		return inconclusive("cannot parse the image %s", image)
	}
	if controlRepo.RegistryStr() != repo.RegistryStr() {
		return inconclusive("cannot determine whether %s is published: it is not in the same registry as the platform's image %s, which is used to verify the registry's responses", image, control)
	}
	proven, err := c.readManifest(ctx, controlRepo, controlTag)
	if err != nil {
		return inconclusive("cannot determine whether %s is published: the platform's image %s, which is used to verify the registry's responses, cannot be read: %s", image, control, reason(err))
	}
	_, err = c.readManifest(ctx, repo, tag)
	switch {
	case err == nil:
		return Finding{Answer: Present, Message: fmt.Sprintf("%s is published", image)}
	case !errors.Is(err, ErrAbsent):
		return inconclusive("cannot determine whether %s is published: %s", image, reason(err))
	case !proven:
		return inconclusive("%s is not visible without a credential, but may still exist", image)
	default:
		return Finding{Answer: Missing, Message: fmt.Sprintf("%s is not published", image)}
	}
}

// readManifest reads an image's manifest. The result "proven" is true if a credential was sent or none is required.
func (c Client) readManifest(ctx context.Context, repo name.Repository, tag string) (proven bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout())
	defer cancel()
	err = c.read(ctx, repo, maxManifest, func(s *session) error {
		proven = s.credential || s.open
		_, err := s.manifest(ctx, repo, tag)
		return err
	})
	return proven, err
}

// Digest resolves an image's tag. It uses HEAD, which Docker Hub does not count as a pull.
func (c Client) Digest(ctx context.Context, image string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout())
	defer cancel()
	repo, tag, err := c.tag(image)
	if err != nil {
		return "", err
	}
	var digest v1.Hash
	err = c.read(ctx, repo, maxManifest, func(s *session) error {
		res, err := s.requestManifest(ctx, http.MethodHead, repo, tag)
		if err != nil {
			return err
		}
		defer func() { _ = res.Body.Close() }()
		if err := transport.CheckError(res, http.StatusOK); err != nil {
			return err
		}
		digest, err = v1.NewHash(res.Header.Get("Docker-Content-Digest"))
		return err
	})
	observe(operationProbe, err)
	if err != nil {
		return "", explain(err)
	}
	return digest.String(), nil
}

func (c Client) tag(image string) (name.Repository, string, error) {
	ref, err := name.NewTag(image, name.StrictValidation)
	if err != nil {
		return name.Repository{}, "", err
	}
	repo, err := c.repository(ref.Repository.Name())
	return repo, ref.TagStr(), err
}

func inconclusive(format string, args ...any) Finding {
	return Finding{Answer: Inconclusive, Message: fmt.Sprintf(format, args...)}
}
