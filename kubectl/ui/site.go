package ui

import (
	"context"
	"crypto/sha256"
	"html/template"
	"runtime"
	"sync"
	"weak"

	"github.com/steading-dev/steading/kubectl/client"
)

// How many large answers of the API server are in memory at once, however many people ask.
const listsAtOnce, usagesAtOnce = 4, 2

// A site is what the servers of all people share.
type site struct {
	frame     frame
	root      string
	templates *template.Template

	lists, usages turns
	decoded       decoded
}

// A frame says how the page is served.
type frame struct {
	Cluster string
	// Changes is whether the page has buttons.
	Changes bool
	// Hosted is true at the login's address.
	Hosted bool
}

// newSite returns a site whose paths begin with root.
func newSite(root string, f frame) *site {
	return &site{frame: f, root: root, templates: parseTemplates(root), lists: make(turns, listsAtOnce), usages: make(turns, usagesAtOnce)}
}

// open returns the server of one person. Its store follows their claims until ctx ends.
func (s *site) open(ctx context.Context, c *client.Client) *server {
	claims := newStore(s)
	go claims.run(ctx, c)
	return &server{site: s, caller: c, store: claims}
}

// turns bounds how many do something at once.
type turns chan struct{}

func (t turns) take(ctx context.Context, do func() error) error {
	select {
	case t <- struct{}{}:
		defer func() { <-t }()
		return do()
	case <-ctx.Done():
		return ctx.Err()
	}
}

// decoded has one claim for each text that some store still holds. Everybody gets a claim from the API server with their own rights,
// and those who get the same text share its memory.
type decoded struct {
	claims sync.Map // by the text's digest
}

func (d *decoded) claim(k *kind, raw []byte) *claim {
	digest := sha256.Sum256(raw)
	stored, _ := d.claims.Load(digest)
	known, _ := stored.(weak.Pointer[claim])
	if c := known.Value(); c != nil {
		return c
	}
	c := k.decode(raw)
	pointer := weak.Make(c)
	d.claims.Store(digest, pointer)
	runtime.AddCleanup(c, func(gone weak.Pointer[claim]) { d.claims.CompareAndDelete(digest, gone) }, pointer)
	return c
}
