// Package windowsgit replaces Git for Windows under Wine. Its command forwards each call to a server, which runs this machine's git. A
// Windows process cannot read the output of a Linux process directly.
package windowsgit

import (
	"bytes"
	"encoding/json"
	"net/http"
	"os/exec"
)

// URLVariable is the environment variable from which the command reads the server's URL.
const URLVariable = "WINDOWS_GIT_URL"

// A Call is one run of git, with Windows paths.
type Call struct {
	Dir   string   `json:"dir"`
	Args  []string `json:"args"`
	Stdin []byte   `json:"stdin"`
}

// A Result is the outcome of a [Call].
type Result struct {
	Stdout   []byte `json:"stdout"`
	Stderr   []byte `json:"stderr"`
	ExitCode int    `json:"exitCode"`
}

// Handler returns the server. local converts a Windows path to this machine's path, and must return any other text unchanged.
func Handler(local func(string) string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var call Call
		if err := json.NewDecoder(r.Body).Decode(&call); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		for i, arg := range call.Args {
			call.Args[i] = local(arg)
		}
		var stdout, stderr bytes.Buffer
		git := exec.CommandContext(r.Context(), "git", call.Args...) //nolint:gosec // The caller is the test's own process.
		git.Dir, git.Stdin = local(call.Dir), bytes.NewReader(call.Stdin)
		git.Stdout, git.Stderr = &stdout, &stderr
		if err := git.Run(); git.ProcessState == nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		_ = json.NewEncoder(w).Encode(Result{stdout.Bytes(), stderr.Bytes(), git.ProcessState.ExitCode()}) // The command reports a missing result.
	})
}
