package client

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/internal/gitops"
)

// OverrideGit makes the client send the writes that package gitops rejects. Only a command that was given --force calls it.
func (c *Client) OverrideGit() { c.overridesGit.Store(true) }

// A managedClaim is a stored claim that git manages.
type managedClaim struct {
	metav1.PartialObjectMetadata
	raw json.RawMessage
}

// managedByGit reads the claim that ref identifies. It returns nil if ref identifies another kind of object, or if git does not manage the
// claim.
func (c *Client) managedByGit(ctx context.Context, ref Ref) (claim *managedClaim, _ error) {
	if !slices.Contains(kinds, ref.Resource) || ref.Subresource != "" {
		return claim, nil
	}
	stored := &managedClaim{}
	switch err := c.do(ctx, http.MethodGet, Ref{Resource: ref.Resource, Namespace: ref.Namespace, Name: ref.Name}, nil, &stored.raw); {
	case kerrors.IsNotFound(err), kerrors.IsForbidden(err): // The response to the write explains the problem better.
		return claim, nil
	case err != nil:
		return nil, err
	}
	if err := json.Unmarshal(stored.raw, &stored.PartialObjectMetadata); err != nil || gitops.ToolOf(stored) == gitops.None {
		return nil, err
	}
	return stored, nil
}

// guardDelete rejects the deletion of a claim that git manages.
func (c *Client) guardDelete(ctx context.Context, ref Ref) error {
	if c.overridesGit.Load() {
		return nil
	}
	claim, err := c.managedByGit(ctx, ref)
	if claim == nil {
		return err
	}
	if err := gitops.CheckDelete(claim); err != nil {
		return fmt.Errorf("cannot delete %s: %w", ref.Name, err)
	}
	return nil
}

// patchManaged patches a claim that git manages, unless package gitops rejects the change. It warns if git will undo the change.
func (c *Client) patchManaged(ctx context.Context, ref Ref, claim *managedClaim, patch, result any) error {
	before, after, err := claim.patchedWith(patch)
	if err != nil {
		return fmt.Errorf("cannot compare the change with the claim %s: %w", ref.Name, err)
	}
	if err := gitops.CheckUpdate(claim, before, after); err != nil && !c.overridesGit.Load() {
		return fmt.Errorf("cannot change %s: %w", ref.Name, err)
	}
	ref.fieldManager = gitops.FieldManager(claim, before, after)
	if err := c.do(ctx, http.MethodPatch, ref, patch, result); err != nil {
		return err
	}
	warn(ctx, gitops.Warning(claim, before, after))
	return nil
}

// patchedWith returns the claim as decoded JSON, before and after a merge patch.
func (m *managedClaim) patchedWith(patch any) (before, after map[string]any, _ error) {
	raw, err := json.Marshal(patch)
	if err != nil {
		return nil, nil, err
	}
	patched, err := jsonpatch.MergePatch(m.raw, raw)
	if err != nil {
		return nil, nil, err
	}
	err = errors.Join(json.Unmarshal(m.raw, &before), json.Unmarshal(patched, &after))
	return before, after, err
}
