// Package receiver delivers a message to a webhook, a mail server or a Shoutrrr service, and requests a heartbeat URL.
//
// These URLs contain tokens, and the errors of net/http and Shoutrrr quote the URL or the response. The package therefore returns only
// errors with fixed texts.
package receiver

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"
)

// timeout limits one delivery. It is long, because a server that responds later has probably shown the message already.
const timeout = 45 * time.Second

// A Receiver is the destination of messages that one URL specifies.
type Receiver struct{ url *url.URL }

// Parse returns the Receiver for a URL. It sends no request, so it does not detect every invalid option of a Shoutrrr URL.
func Parse(text string) (Receiver, error) {
	u, err := url.Parse(text)
	switch {
	case err != nil, u.Scheme == "", u.Opaque != "":
		return Receiver{}, errors.New("it is not a URL: write it as https://HOST/PATH or SERVICE://..., and percent-encode special characters in a password")
	case isWebhook(u) && u.Hostname() == "":
		return Receiver{}, errors.New("it has no host: write it as https://HOST/PATH")
	case isTeamsConnector(u):
		return Receiver{}, errors.New("it is for a connector of Teams, which Microsoft has retired: create a workflow in Teams, and use its https URL")
	case !isWebhook(u) && !isService(u):
		return Receiver{}, errors.New("its scheme is unknown: use https, http or a service of Shoutrrr, such as smtp or slack")
	default:
		return Receiver{url: u}, nil
	}
}

// recipientOptions lists, for each scheme, the names of the option that holds a list of recipients.
var recipientOptions = map[string][]string{
	mailScheme:     {"to", "toaddresses"},
	telegramScheme: {"chats", "channels"},
	matrixScheme:   {"rooms", "room"},
}

// Split returns a Receiver for each mail address, chat or room of the URL, so that one that rejects a message does not affect the others.
// The ID of each result does not depend on the other recipients.
func (r Receiver) Split() (all []Receiver) {
	options, query := recipientOptions[r.url.Scheme], r.url.Query()
	recipients := strings.FieldsFunc(strings.Join(takeOption(query, options...), ","), func(c rune) bool { return c == ',' })
	for _, recipient := range recipients {
		query.Set(options[0], strings.TrimSpace(recipient))
		all = append(all, Receiver{withQuery(r.url, query)})
	}
	if len(all) == 0 {
		return []Receiver{r}
	}
	return all
}

// takeOption removes an option from a query, and returns its values. Like Shoutrrr, it ignores the case of names.
func takeOption(query url.Values, names ...string) (values []string) {
	for _, key := range slices.Sorted(maps.Keys(query)) {
		if slices.Contains(names, strings.ToLower(key)) {
			values = append(values, query[key]...)
			delete(query, key)
		}
	}
	return values
}

func withQuery(u *url.URL, query url.Values) *url.URL {
	changed := *u
	changed.RawQuery = query.Encode()
	return &changed
}

// ID returns a digest that identifies the URL without disclosing it.
func (r Receiver) ID() string {
	sum := sha256.Sum256([]byte(r.url.String()))
	return hex.EncodeToString(sum[:16])
}

// Send delivers a message. It returns a [*DeliveryError] unless the server has accepted the message.
func (r Receiver) Send(ctx context.Context, message string) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	switch {
	case isWebhook(r.url):
		return post(ctx, r.url, message)
	case r.url.Scheme == mailScheme:
		return sendMail(ctx, r.url, message)
	default:
		return sendToService(ctx, r.url, message)
	}
}
