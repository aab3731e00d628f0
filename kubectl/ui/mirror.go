package ui

import (
	"context"
	"encoding/json"
	"fmt"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/kubectl/caller"
)

// listLimit bounds how many whole claims are in memory at once.
const listLimit = "100"

// mirror keeps a source current until ctx ends. It is not client-go's reflector, which retries a refused connection silently and
// backs off for up to a minute: the page has to say that it is stale, and recover at once.
func (s *store) mirror(ctx context.Context, c *caller.Caller, src *source) {
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		err := s.listAndWatch(ctx, c, src)
		if kerrors.IsNotFound(err) {
			err = fmt.Errorf("this cluster has no %s: install Steading, or choose the platform's cluster with --context", src.ref.Resource.GroupResource())
		}
		s.change(func() {
			src.err = err
			if kerrors.IsForbidden(err) {
				src.claims = map[string]*claim{}
			}
		})
	}, retryInterval)
}

// listAndWatch returns nil when the watch ends, for whatever reason. The next list shows whether something is wrong.
func (s *store) listAndWatch(ctx context.Context, c *caller.Caller, src *source) error {
	client, err := c.REST()
	if err != nil {
		return err
	}
	claims, version, err := src.list(ctx, client)
	if err != nil {
		return err
	}
	stream, err := src.request(client).Param("watch", "true").Param("resourceVersion", version).Stream(ctx)
	if err != nil {
		return err
	}
	defer stream.Close() //nolint:errcheck // It was only read.
	s.change(func() { src.claims, src.err = claims, nil })

	var event struct {
		Type   watch.EventType `json:"type"`
		Object json.RawMessage `json:"object"`
	}
	for events := json.NewDecoder(stream); events.Decode(&event) == nil && event.Type != watch.Error; {
		changed := src.kind.decode(event.Object)
		s.change(func() {
			if event.Type == watch.Deleted {
				delete(src.claims, changed.Path)
			} else {
				src.claims[changed.Path] = changed
			}
		})
	}
	return nil
}

func (src *source) list(ctx context.Context, client *rest.RESTClient) (claims map[string]*claim, version string, _ error) {
	claims = map[string]*claim{}
	for next := ""; ; {
		result := src.request(client).Param("limit", listLimit).Param("continue", next).Do(ctx)
		raw, err := result.Raw()
		if err != nil {
			return nil, "", result.Error() // Unlike err, it has the API server's message.
		}
		var page struct {
			Metadata metav1.ListMeta   `json:"metadata"`
			Items    []json.RawMessage `json:"items"`
		}
		if err := json.Unmarshal(raw, &page); err != nil {
			return nil, "", fmt.Errorf("cannot read the list of %s: %w", src.ref.Resource.Resource, err)
		}
		for _, item := range page.Items {
			c := src.kind.decode(item)
			claims[c.Path] = c
		}
		if next = page.Metadata.Continue; next == "" {
			return claims, page.Metadata.ResourceVersion, nil
		}
	}
}

func (src *source) request(client *rest.RESTClient) *rest.Request {
	return client.Get().AbsPath(src.ref.Path()).Param("fieldSelector", src.ref.Fields)
}
