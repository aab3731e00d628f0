// Package page answers in place of an app: with a page for a browser, and with plain text for other clients.
package page

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"net/http"
	"strings"
)

var (
	//go:embed page.html
	markup string
	//go:embed page.css
	style string
	//go:embed page.js
	script string

	layout = template.Must(template.New("page").Funcs(template.FuncMap{
		"style":  func() template.CSS { return template.CSS(style) }, //nolint:gosec // An embedded file.
		"script": func() template.JS { return template.JS(script) },  //nolint:gosec // An embedded file.
	}).Parse(markup))

	// The page loads nothing, since every other path of its host belongs to the app. The origins of its calls follow.
	policy = fmt.Sprintf("default-src 'none'; style-src %s; script-src %s; img-src data:; base-uri 'none'; connect-src 'self'",
		hash(style), hash(script))
)

func hash(source string) string {
	sum := sha256.Sum256([]byte(source))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// A Tone chooses a page's sign and colour.
type Tone string

// Tones.
const (
	Busy   Tone = "busy"
	Paused Tone = "paused"
	Locked Tone = "locked"
	Broken Tone = "broken"
	Done   Tone = "done"
)

// A Page is an answer. Only Status, Tone and Title are required.
type Page struct {
	Status int
	Tone   Tone
	Title  string
	// Text says what happened, and Detail is the platform's own message.
	Text, Detail string
	// Step is how far a start has come, from 1 to 3.
	Step int
	// Advice introduces Command, which is typed in a terminal.
	Advice, Command string
	// Link is a button.
	Link Link
	// Submit is the label of a button that sends a POST to the page's own address.
	Submit string
	// Watch is a URL that answers when the page is out of date. The browser then loads its address again.
	Watch string
	// Calls are made at once. With Reload, the browser then loads its address again.
	Calls  []Call
	Reload bool
	// User has signed in.
	User string
}

// A Call is a POST that the browser sends to another host, with its cookies. Its answer can set one.
type Call struct{ Origin, Path, Body string }

// A Link has a label.
type Link struct{ Label, URL string }

// Navigation reports whether a browser will show the answer to a request, and can repeat the request without harm.
func Navigation(r *http.Request) bool {
	if r.Method != http.MethodGet {
		return false
	}
	if mode := r.Header.Get("Sec-Fetch-Mode"); mode != "" {
		return mode == "navigate"
	}
	return strings.Contains(r.Header.Get("Accept"), "text/html")
}

// Write sends the page. Status 503 gets a Retry-After.
func (p Page) Write(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Cache-Control", "no-store")
	h.Set("X-Content-Type-Options", "nosniff")
	if p.Status == http.StatusServiceUnavailable {
		h.Set("Retry-After", "5")
	}
	if !Navigation(r) && r.Header.Get("Sec-Fetch-Mode") != "navigate" {
		h.Set("Content-Type", "text/plain; charset=utf-8")
		w.WriteHeader(p.Status)
		for _, line := range []string{p.Title + ".", p.Text, p.Detail, strings.TrimSpace(p.Advice + " " + p.Command)} {
			if line != "" {
				_, _ = fmt.Fprintln(w, line)
			}
		}
		return
	}
	if r.Method != http.MethodGet {
		p.Watch = "" // Loading again would send the form again.
	}
	h.Set("Content-Type", "text/html; charset=utf-8")
	sources := []string{policy}
	for _, c := range p.Calls {
		sources = append(sources, c.Origin)
	}
	h.Set("Content-Security-Policy", strings.Join(sources, " "))
	h.Set("Referrer-Policy", "same-origin")
	w.WriteHeader(p.Status)
	_ = layout.Execute(w, struct { // It fails only if the client has left.
		Page
		Host string
	}{p, r.Host})
}

// Redirect sends a browser to a URL as it is. http.Redirect would clean its path.
func Redirect(w http.ResponseWriter, to string) {
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Location", to)
	w.WriteHeader(http.StatusSeeOther)
}
