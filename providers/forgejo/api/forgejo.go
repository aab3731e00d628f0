package api

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// firstForgejo is the first major version of Forgejo whose API registers runners.
const firstForgejo = 15

// forgejo implements Forgejo's API, whose responses decode directly into this package's types.
type forgejo struct{}

func (forgejo) kind() steading.ForgeKind { return steading.ForgeForgejo }

func (forgejo) String() string { return "Forgejo" }

func (f forgejo) supports(v Version) error {
	switch {
	case !v.namesForgejo() && (v.Major == 1 || v.Major >= renumberedGitea): // A distribution's build of Forgejo may report a bare number.
		return otherForge(gitea{}, f, v)
	case v.Major < firstForgejo:
		return failed(ErrUnsupported, "the server is version %s, but runners require Forgejo %d or later: upgrade the server", v.Text, firstForgejo)
	default:
		return nil
	}
}

func (forgejo) jobs(ctx context.Context, c *Client, labels []string, a *Account) (jobs []Job, err error) {
	path := c.scope.runners() + "/jobs"
	if labels != nil {
		for _, l := range labels {
			if strings.Contains(l, ",") {
				return nil, fmt.Errorf("the label %q is invalid: labels must not contain commas", l)
			}
		}
		path += "?" + url.Values{"labels": {strings.Join(labels, ",")}}.Encode()
	}
	err = c.do(ctx, call{operation: OperationJobs, method: http.MethodGet, path: path, want: http.StatusOK, most: maxJobsResponse, account: a, decode: func(body []byte) error {
		return each(body, collect(a, &jobs))
	}})
	return jobs, err
}

func (forgejo) register(ctx context.Context, c *Client, name, description string) (r Registration, err error) {
	body := struct {
		Name        string `json:"name"`
		Description string `json:"description"`
		Ephemeral   bool   `json:"ephemeral"`
	}{name, description, true}
	err = c.do(ctx, call{operation: OperationRegister, method: http.MethodPost, path: c.scope.runners(), body: body, want: http.StatusCreated, decode: func(body []byte) error {
		return decodeRegistration(body, &r)
	}})
	return r, err
}

func (forgejo) decodeRunner(body []byte) (r Runner, err error) {
	err = decodeOne(body, &r)
	return r, err
}

func (forgejo) decodeRunners(body []byte, a *Account) (page []Runner, err error) {
	err = each(body, collect(a, &page))
	return page, err
}
