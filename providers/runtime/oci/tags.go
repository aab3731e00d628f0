package oci

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"github.com/google/go-containerregistry/pkg/v1/remote/transport"
)

// These are the limits on a list of tags. The largest public repositories have about 20,000 tags.
const (
	maxTags  = 100_000
	maxPages = 200
)

// Tags lists a repository's tags.
func (c Client) Tags(ctx context.Context, repository string) ([]string, error) {
	ctx, cancel := context.WithTimeout(ctx, 3*c.timeout())
	defer cancel()
	repo, err := c.repository(repository)
	if err != nil {
		return nil, err
	}
	var all []string
	err = c.read(ctx, repo, maxManifest, func(s *session) (err error) {
		all, err = s.tags(ctx, s.base+"/v2/"+repo.RepositoryStr()+"/tags/list")
		return err
	})
	observe(operationProbe, err)
	if err != nil {
		return nil, explain(err)
	}
	return all, nil
}

func (s *session) tags(ctx context.Context, list string) (all []string, _ error) {
	query := "n=1000"
	for range maxPages {
		page, next, err := s.pageOfTags(ctx, list+"?"+query)
		if err != nil {
			return nil, err
		}
		if all, query = append(all, page...), next; len(all) > maxTags {
			break
		}
		if next == "" {
			return all, nil
		}
	}
	return nil, fmt.Errorf("the repository has more than %d tags, or more than %d pages of them", maxTags, maxPages)
}

// pageOfTags returns one page of tags, and the query string of the next page, if any. The host and path in the link to the next page are
// ignored, so that the link cannot point to another server.
func (s *session) pageOfTags(ctx context.Context, address string) (tags []string, next string, _ error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, "", err
	}
	res, err := s.http.Do(req)
	if err != nil {
		return nil, "", err
	}
	defer func() { _ = res.Body.Close() }()
	if err := transport.CheckError(res, http.StatusOK); err != nil {
		return nil, "", err
	}
	var page struct {
		Tags []string `json:"tags"`
	}
	if json.NewDecoder(res.Body).Decode(&page) != nil {
		return nil, "", errors.New("the registry's response is not a list of tags")
	}
	target, _, _ := strings.Cut(strings.TrimPrefix(res.Header.Get("Link"), "<"), ">")
	link, err := url.Parse(target)
	if err != nil {
		return nil, "", errors.New("the registry's link to the next page of tags is invalid")
	}
	return page.Tags, link.RawQuery, nil
}

// OnLimit returns a copy of the client that calls the given function with the Retry-After header of each 429 Too Many Requests response.
func (c Client) OnLimit(limited func(retryAfter string)) Client {
	c.Transport = limitWatch{inner: c.transport(), limited: limited}
	return c
}

type limitWatch struct {
	inner   http.RoundTripper
	limited func(retryAfter string)
}

func (w limitWatch) RoundTrip(req *http.Request) (*http.Response, error) {
	res, err := w.inner.RoundTrip(req)
	if err == nil && res.StatusCode == http.StatusTooManyRequests {
		w.limited(res.Header.Get("Retry-After"))
	}
	return res, err
}
