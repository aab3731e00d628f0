package clone

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// messagePrefix prefixes the messages that the agent prints when git runs it, so that the parent agent can find them in git's output.
const messagePrefix = "steading: "

// An advisedError is an error whose message already includes a remedy.
type advisedError struct{ error }

func advised(format string, args ...any) error { return advisedError{fmt.Errorf(format, args...)} }

// causes maps error messages of git, curl and go-git to a cause and a remedy. The first match wins. An empty cause keeps the original
// message.
var causes = []struct {
	words         *regexp.Regexp
	cause, remedy string
}{
	{regexp.MustCompile(`no space left|quota exceeded`), "the home is full", "raise spec.runtime.home.size"},
	{regexp.MustCompile(`signal 9|signal: killed|out of memory`), "git ran out of memory", "raise spec.size.memory"},
	{regexp.MustCompile(`ssh: unable to authenticate`), "the server refuses the Secret's key",
		"add the public key to the repository or to an account on the server, and check the user name before @ in the URL"},
	{regexp.MustCompile(`authentication (required|failed)|could not read (username|password)|error: 401`), "authentication required",
		"in the Secret named by spec.repository.secretRef, set the key 'password' to a valid token; for Bitbucket, also set the key 'username'"},
	{regexp.MustCompile(`authorization failed|error: 403`), "the server denies access", "give the token permission to read the repository"},
	{regexp.MustCompile(`repository (\S+ )?not found|error: 404|not appear to be a git repo`), "the server has no such repository, or the repository is private",
		"check spec.repository.url, and that the Secret grants access to the repository"},
	{regexp.MustCompile(`certificate`), "", "check the hostname, or put the server's CA into the key ca.crt of the Secret"},
	{regexp.MustCompile(`resolve host|no such host|connection refused|(failed to|couldn't) connect|timed out|timeout|deadline exceeded|unreachable`),
		"", "check the host and port in the URL, and that spec.network allows them"},
}

// explain adds the remedy to an error of git or go-git, where its cause is known.
func explain(err error) error {
	if own, ok := errors.AsType[advisedError](err); ok {
		return own
	}
	for _, c := range causes {
		switch {
		case !c.words.MatchString(strings.ToLower(err.Error())):
		case c.cause == "":
			return advised("%w; %s", err, c.remedy)
		default:
			return advised("%s; %s", c.cause, c.remedy)
		}
	}
	return err
}
