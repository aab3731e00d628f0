package harness

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/modelcontextprotocol/go-sdk/mcp"
	"golang.org/x/oauth2"
)

// An Agent is an MCP client of kubectl steading mcp or of the login service, which simulates an AI coding agent.
type Agent struct{ *mcp.ClientSession }

// Arguments holds the arguments of an MCP tool call.
type Arguments = map[string]any

// Agent starts kubectl steading mcp, and returns a client of it. The command runs until the test ends or the client is closed.
func (u PluginUser) Agent(t *testing.T, args ...string) Agent {
	t.Helper()
	cmd := u.Command(context.WithoutCancel(t.Context()), append([]string{"mcp"}, args...)...)
	cmd.Stderr = t.Output()
	return ConnectAgent(t, &mcp.CommandTransport{Command: cmd, TerminateDuration: Within})
}

// BearerClient returns an HTTP client that sends a bearer token with each request.
func BearerClient(token string) *http.Client {
	return &http.Client{Transport: &oauth2.Transport{Source: oauth2.StaticTokenSource(&oauth2.Token{AccessToken: token}), Base: &http.Transport{}}}
}

// ConnectAgent returns a client that stays connected until the test ends.
func ConnectAgent(t *testing.T, transport mcp.Transport) Agent {
	t.Helper()
	session, err := mcp.NewClient(&mcp.Implementation{Name: "test", Version: "1"}, nil).Connect(t.Context(), transport, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = session.Close() })
	return Agent{session}
}

// Call calls a tool and returns its text, which is JSON unless the tool has failed. Like an AI agent, it retries when the result instructs
// it to.
func (a Agent) Call(t *testing.T, tool string, arguments Arguments) (text string, failed bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), Within)
	defer cancel()
	for {
		result, err := a.CallTool(ctx, &mcp.CallToolParams{Name: tool, Arguments: arguments})
		if err != nil {
			t.Fatalf("%s: %v", tool, err)
		}
		content, ok := result.Content[0].(*mcp.TextContent)
		if !ok {
			t.Fatalf("%s: got %T", tool, result.Content[0])
		}
		t.Logf("%s %.200s\n%.600s", tool, fmt.Sprint(arguments), content.Text)
		if !result.IsError || !strings.HasSuffix(content.Text, "Call again") {
			return content.Text, result.IsError
		}
	}
}

// Want expects a tool to succeed with the phrases in its JSON result, and returns the decoded result.
func (a Agent) Want(t *testing.T, tool string, arguments Arguments, phrases ...string) map[string]any {
	t.Helper()
	var result map[string]any
	if err := json.Unmarshal([]byte(a.want(t, tool, arguments, false, phrases)), &result); err != nil {
		t.Fatal(err)
	}
	return result
}

// WantRefusal expects a tool to fail with phrases in its message.
func (a Agent) WantRefusal(t *testing.T, tool string, arguments Arguments, phrases ...string) {
	t.Helper()
	a.want(t, tool, arguments, true, phrases)
}

func (a Agent) want(t *testing.T, tool string, arguments Arguments, failure bool, phrases []string) string {
	t.Helper()
	text, failed := a.Call(t, tool, arguments)
	if failed != failure {
		t.Fatalf("%s: failed is %t, want %t: %.600s", tool, failed, failure, text)
	}
	for _, phrase := range phrases {
		if !strings.Contains(text, phrase) {
			failf(t, "%s: the result lacks %q: %.600s", tool, phrase, text)
		}
	}
	return text
}
