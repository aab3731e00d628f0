//go:build node && long

package servers

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
)

type httpServer struct{ host, token string }

func (s httpServer) try(ctx context.Context, request, body string) (answer map[string]any, _ error) {
	method, path, _ := strings.Cut(request, " ")
	r, err := http.NewRequestWithContext(ctx, method, "http://"+s.host+path, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	r.Header.Set("Authorization", "Bearer "+s.token)
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		return nil, err
	}
	_ = json.NewDecoder(response.Body).Decode(&answer) // Ignore the error: some responses are empty.
	if _ = response.Body.Close(); response.StatusCode >= http.StatusMultipleChoices {
		return nil, fmt.Errorf("%s: %s: %v", request, response.Status, answer)
	}
	return answer, nil
}

func (s httpServer) call(t *testing.T, request, body string, args ...any) map[string]any {
	t.Helper()
	answer, err := s.try(t.Context(), request, fmt.Sprintf(body, args...))
	check(t, err)
	return answer
}

func (s httpServer) answers(request string) func(context.Context) error {
	return func(ctx context.Context) error {
		_, err := s.try(ctx, request, "")
		return err
	}
}
