package security

import (
	"bufio"
	"html"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"
)

// devPage is the web UI path of Ada's environment.
const devPage = "environments/crew/dev"

// askPage sends a request to the web UI as the user's browser does, and presses the button action unless that is empty. A user with a
// client certificate has no session at the login service, and uses kubectl steading ui instead.
func (c *crew) askPage(t *testing.T, p *person, path, action string) (string, error) {
	t.Helper()
	address, method := c.login.URL+"/", http.MethodGet
	if p.cookie == "" {
		address = p.servePage(t)
	}
	if action != "" {
		method = http.MethodPost
	}
	r, err := http.NewRequestWithContext(t.Context(), method, address+path, strings.NewReader(url.Values{"action": {action}}.Encode()))
	if err != nil {
		return "", err
	}
	r.Header = http.Header{"Cookie": {p.cookie}, "Origin": {"http://" + r.Host}, "Content-Type": {"application/x-www-form-urlencoded"}}
	r.URL.Host = "127.0.0.1:" + r.URL.Port()
	answer, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(r)
	if err != nil {
		return "", err
	}
	defer func() { _ = answer.Body.Close() }()
	body, err := io.ReadAll(answer.Body)
	_, text, _ := strings.Cut(html.UnescapeString(string(body)), "<main")
	switch {
	case answer.StatusCode == http.StatusForbidden && text != "", strings.Contains(text, "You have no role here"), strings.Contains(text, "Your access is being set up"):
		return "", errDenied
	case answer.StatusCode >= http.StatusBadRequest && !nothingInside.MatchString(text):
		return "", failureOf(answer.Status + " " + text)
	case strings.Contains(text, "Waiting for the cluster"), strings.Contains(text, "context deadline exceeded"): // The machine is busy.
		return c.askPage(t, p, path, action)
	default:
		return text, err
	}
}

// servePage runs kubectl steading ui until the test ends, and returns its URL.
func (p *person) servePage(t *testing.T) string {
	t.Helper()
	if p.page != "" {
		return p.page
	}
	cmd := p.Command(t.Context(), "ui", "--no-browser", "--allow-changes")
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	line, _ := bufio.NewReader(out).ReadString('\n') // Ignore the error: without a URL, the request fails.
	p.page = strings.TrimSpace(line)
	t.Cleanup(func() {
		p.page = ""
		_ = cmd.Wait() // Ignore the error: the process was killed.
	})
	return p.page
}

// sees returns a trial that opens a page, and succeeds if the page contains want.
func (c *crew) sees(path, want string) trial {
	return func(t *testing.T, p *person) error {
		text, err := c.askPage(t, p, path, "")
		if err == nil && !strings.Contains(text, want) {
			return errDenied
		}
		return err
	}
}

func (c *crew) presses(path, action string) trial {
	return func(t *testing.T, p *person) error {
		_, err := c.askPage(t, p, path, action)
		return err
	}
}

func (c *crew) readsLog(t *testing.T, p *person) error {
	text, err := c.askPage(t, p, devPage+"?log=devops", "")
	_, log, _ := strings.Cut(text, `id="log"`)
	log, _, _ = strings.Cut(log, "</section>")
	if err != nil || strings.Contains(log, "<pre>") || nothingInside.MatchString(log) {
		return err
	}
	return failureOf(log)
}
