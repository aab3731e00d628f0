// Package login implements the login, logout and whoami commands, which sign a user in to a platform and out again.
package login

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/credential"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// Variable is the environment variable that provides the argument of login if none is given. CI passes its invitation link this way, so
// that the link does not appear in the process list.
const Variable = "STEADING_LOGIN"

// rolesTimeout limits the wait for a new user's role bindings, which usually take about a second to appear.
const rolesTimeout = 20 * time.Second

// Login holds the options of the login command.
type Login struct {
	terminal.Streams
	// Caller determines which kubeconfig to write. It reads the kubeconfig on first use, so it acts as the new user afterward only if it
	// has sent no request before.
	Caller *client.Client
	// Address is the platform's zone, the URL of the login service, or an invitation link.
	Address string
	// Browser opens a URL. If it is nil, the URL is only printed.
	Browser func(ctx context.Context, url string) error
}

// Run signs in, writes a context, and makes it the current one.
func (o *Login) Run(ctx context.Context) error {
	to, err := parseAddress(o.Address)
	if err != nil {
		return err
	}
	// An invitation can be used only once, so check for local failures before redeeming it.
	config, err := openKubeconfig(o.Caller)
	if err != nil {
		return err
	}
	login, platform, err := find(ctx, to.logins)
	if err != nil {
		return err
	}
	var answer signinproto.Answer
	if to.invitation != "" {
		answer, err = credential.Post(ctx, login, signinproto.BeginPath, signinproto.Request{Invitation: to.invitation})
	} else {
		answer, err = o.inBrowser(ctx, login, platform)
	}
	if err != nil {
		return err
	}
	s, err := config.add(login, platform, answer)
	if err != nil {
		return fmt.Errorf("cannot save your session: %w", err)
	}
	if to.invitation != "" {
		awaitRoles(ctx, o.Caller.InContext(s.Context), answer.Tenants)
	}
	terminal.Sayf(o.Out, "Signed in as %s. The current context is now %s.", s.Grant.User, s.Context)
	printWarning(o.Err, answer)
	if s.Previous != "" {
		terminal.Sayf(o.Err, "To switch back: kubectl config use-context %s", s.Previous)
	}
	if to.invitation != "" && terminal.Is(o.Err) {
		terminal.Say(o.Err, "To sign in your browser too: kubectl steading login --link")
	}
	return nil
}

func printWarning(stderr io.Writer, answer signinproto.Answer) {
	if answer.Warning != "" {
		terminal.Say(stderr, "Warning: "+answer.Warning)
	}
}

// awaitRoles waits until a newly added user has permissions in the given tenants. It ignores errors: the session is already stored, and the
// next command reports them.
func awaitRoles(ctx context.Context, c *client.Client, tenants []string) {
	ctx, cancel := context.WithTimeout(ctx, rolesTimeout)
	defer cancel()
	for _, tenant := range tenants {
		_ = client.Poll(ctx, 0, func() (bool, error) {
			own, err := c.OwnTenants(ctx)
			if err != nil || !slices.Contains(own, tenant) {
				return false, err
			}
			return c.May(ctx, "list", client.Ref{Resource: client.Environments, Namespace: names.TenantNamespace(tenant)})
		})
	}
}

// A destination is a parsed argument of login: the candidate URLs of the login service, and an optional invitation code.
type destination struct {
	// logins lists the candidate URLs of the login service, in the order to try them.
	logins     []string
	invitation string
}

// bareCode matches an invitation code without its link. Treating it as a hostname would leak it to the DNS resolver.
var bareCode = regexp.MustCompile(`^(code=)?[A-Z2-7]{26}$`)

// unwrap removes the characters that shells, email and chat clients add to a pasted link. No valid URL contains them.
func unwrap(text string) string {
	return strings.Trim(strings.ReplaceAll(strings.TrimSpace(text), `\`, ""), "\"'`<>“”‘’ ")
}

// parseAddress parses a zone, URL or invitation link. Its errors never include the text, which may be a secret.
func parseAddress(text string) (destination, error) {
	text = unwrap(text)
	if bareCode.MatchString(text) {
		return destination{}, terminal.UsageError("this is only the code of an invitation: pass the whole link, in quotes")
	}
	bare := !strings.Contains(text, "://")
	if bare {
		text = "https://" + text
	}
	u, err := url.Parse(text)
	if err != nil || u.Hostname() == "" || u.User != nil || u.Scheme != "https" && u.Scheme != "http" {
		return destination{}, terminal.UsageError("specify the platform's hostname or URL, such as dev.example.com, or the whole link of your invitation")
	}
	host := strings.ToLower(u.Host)
	switch local := httpproto.Local(strings.ToLower(u.Hostname())); {
	case local && bare:
		u.Scheme = "http"
	case !local && u.Scheme == "http":
		return destination{}, errors.New("signing in needs https, except on localhost: ask the platform's operator for the https URL of the login service")
	}
	to := destination{logins: []string{u.Scheme + "://" + host}}
	if u.Path == signinproto.InvitationPath {
		to.invitation = u.Query().Get(signinproto.ParamCode)
		if to.invitation == "" {
			return destination{}, fmt.Errorf("this link has no invitation code. If the link is from \"login --link\", open it in a browser, "+
				"and then run kubectl steading login %s. Otherwise copy the whole link, and put it in quotes", to.logins[0])
		}
	}
	if bare && to.invitation == "" && !strings.HasPrefix(host, "login.") {
		to.logins = append([]string{u.Scheme + "://login." + host}, to.logins...)
	}
	return to, nil
}

// find returns the URL and platform description of the first login service that responds.
func find(ctx context.Context, logins []string) (string, signinproto.Platform, error) {
	var failures []error
	for _, login := range logins {
		platform, err := credential.Describe(ctx, login)
		if err == nil && !strings.HasPrefix(platform.Server, "https://") {
			err = fmt.Errorf("%s returned an API server URL without https", login)
		}
		if err == nil {
			return login, platform, nil
		}
		failures = append(failures, err)
	}
	return "", signinproto.Platform{}, cmp.Or(ctx.Err(), errors.Join(failures...))
}

// Link holds the options of login --link.
type Link struct {
	terminal.Streams
	Caller *client.Client
}

// Run prints a link that signs a browser in as the user of the current context.
func (o *Link) Run(ctx context.Context) error {
	_, file, err := current(o.Caller)
	if err != nil {
		return err
	}
	s, err := file.Read()
	if err != nil {
		return err
	}
	answer, err := credential.Post(ctx, s.Login, signinproto.LinkPath, signinproto.Request{Session: s.Sealed})
	if err != nil {
		return err
	}
	if s.Invited {
		terminal.Sayf(o.Err, "Open this link in a browser to sign in as %s. It works once, within 15 minutes:", s.Grant.User)
	}
	terminal.Say(o.Out, answer.Link)
	return nil
}
