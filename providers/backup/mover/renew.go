package mover

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"strconv"
	"sync/atomic"
)

// Links returns the order's uploads, and the URLs that it reads.
func (o Order) Links() (uploads []*Upload, downloads []*string) {
	passes := cmp.Or(o.Passes, &Passes{})
	for _, u := range []*Upload{o.Upload, passes.Index, o.Trial} {
		if u != nil {
			uploads = append(uploads, u)
		}
	}
	for _, d := range []*Download{o.Download, o.Base, o.Turn, passes.Since} {
		if d != nil {
			downloads = append(downloads, &d.URL)
		}
	}
	if passes.Signal != "" {
		downloads = append(downloads, &passes.Signal)
	}
	return uploads, downloads
}

// linkFor returns the order's URL for the same object and part as the given URL, or nil.
func (o Order) linkFor(old *url.URL) *url.URL {
	uploads, downloads := o.Links()
	if number, err := strconv.Atoi(old.Query().Get("partNumber")); err == nil {
		downloads = nil
		for _, u := range uploads {
			if number >= 1 && number <= len(u.Parts) {
				downloads = append(downloads, new(u.URL+"&"+u.Parts[number-1]))
			}
		}
	}
	for _, link := range downloads {
		if u, err := url.Parse(*link); err == nil && u.Path == old.Path {
			return u
		}
	}
	return nil
}

var errRenewed = errors.New("the signed URL has expired")

// renewingTransport is a transport that sends requests to the URLs of the order's latest revision. URLs expire with the credential that signed them,
// so a long step outlives its original URLs.
type renewingTransport struct {
	next   http.RoundTripper
	reread func() (Order, error)
	latest atomic.Pointer[Order]
}

// RoundTrip turns a rejected request into a retryable error if the order now has a different URL for it.
func (t *renewingTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if latest := t.latest.Load(); latest != nil {
		if link := latest.linkFor(r.URL); link != nil {
			r = r.Clone(r.Context())
			r.URL, r.Host = link, link.Host
		}
	}
	response, err := t.next.RoundTrip(r)
	if err != nil || t.reread == nil || response.StatusCode != http.StatusBadRequest && response.StatusCode != http.StatusForbidden {
		return response, err
	}
	if order, err := t.reread(); err == nil {
		if link := order.linkFor(r.URL); link != nil && link.String() != r.URL.String() {
			t.latest.Store(&order)
			_ = response.Body.Close()
			return nil, errRenewed
		}
	}
	return response, nil
}
