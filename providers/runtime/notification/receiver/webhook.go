package receiver

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"
)

func isWebhook(u *url.URL) bool { return u.Scheme == "https" || u.Scheme == "http" }

// post sends a message in the format that the webhook's host requires.
func post(ctx context.Context, to *url.URL, message string) error {
	var payload any = text{Text: message}
	switch {
	case inDomain(to, "api.powerplatform.com"), inDomain(to, "logic.azure.com"):
		payload = newTeamsMessage(message)
	case (inDomain(to, "discord.com") || inDomain(to, "discordapp.com")) && !strings.HasSuffix(to.Path, "/slack"):
		payload = discordMessage{Embeds: []discordEmbed{{Description: message}}}
	}
	body, _ := json.Marshal(payload) //nolint:errchkjson // These types always encode.
	_, err := request(ctx, http.MethodPost, to, bytes.NewReader(body))
	return err
}

func inDomain(u *url.URL, domain string) bool {
	return strings.HasSuffix("."+strings.ToLower(u.Hostname()), "."+domain)
}

// isTeamsConnector reports whether a URL is that of an Office 365 connector, either as it is or in Shoutrrr's format.
func isTeamsConnector(u *url.URL) bool {
	return inDomain(u, "webhook.office.com") || u.Scheme == "teams" && u.User != nil
}

func request(ctx context.Context, method string, to *url.URL, content io.Reader) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, method, to.String(), content)
	if err != nil {
		return nil, &DeliveryError{cause: "the URL is invalid"}
	}
	req.Header.Set("User-Agent", "steading")
	if content != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	results := &recorder{ctx: ctx}
	response, err := (&http.Client{Transport: results}).Do(req)
	if err != nil {
		return nil, cmp.Or(results.failure, describe(err, connectionLost))
	}
	defer response.Body.Close() //nolint:errcheck // The body is in memory.
	return io.ReadAll(response.Body)
}

// text is the payload that the incoming webhooks of most chat services accept.
type text struct {
	Text string `json:"text"`
}

// A discordMessage has the text in an embed, which holds 4,096 characters. The field content holds only 2,000.
type discordMessage struct {
	Embeds []discordEmbed `json:"embeds"`
}

type discordEmbed struct {
	Description string `json:"description"`
}

// A teamsMessage has an Adaptive Card. A workflow of Teams accepts any JSON, but posts only cards.
type teamsMessage struct {
	Type        string            `json:"type"`
	Attachments []teamsAttachment `json:"attachments"`
}

type teamsAttachment struct {
	ContentType string       `json:"contentType"`
	Content     adaptiveCard `json:"content"`
}

type adaptiveCard struct {
	Type    string      `json:"type"`
	Version string      `json:"version"`
	Body    []textBlock `json:"body"`
}

type textBlock struct {
	Type string `json:"type"`
	Text string `json:"text"`
	Wrap bool   `json:"wrap"`
}

var link = regexp.MustCompile(`https?://\S+`)

// newTeamsMessage puts each line into a block of its own, because a block is Markdown, which joins lines and shows bare URLs as text.
func newTeamsMessage(message string) teamsMessage {
	card := adaptiveCard{Type: "AdaptiveCard", Version: "1.4"}
	for line := range strings.SplitSeq(message, "\n") {
		card.Body = append(card.Body, textBlock{Type: "TextBlock", Text: link.ReplaceAllString(line, "[$0]($0)"), Wrap: true})
	}
	return teamsMessage{Type: "message", Attachments: []teamsAttachment{{ContentType: "application/vnd.microsoft.card.adaptive", Content: card}}}
}
