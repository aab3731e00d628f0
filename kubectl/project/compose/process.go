package compose

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/distribution/reference"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/generatedsecrets"
	"github.com/steading-dev/steading/kubectl/cli/envfile"
)

func (s *service) image() {
	builder, built := s.project.builderOf(s.in)
	given := cmp.Or(s.options.Images[s.in.Name], s.options.Images[builder.Name])
	if !built || given != "" {
		s.out.Image = cmp.Or(given, s.in.Image)
	}
	s.checkImage()
}

func (s *service) checkImage() {
	if _, err := reference.ParseNormalizedNamed(s.out.Image); err != nil && s.out.Image != "" {
		s.refuse("image", "%q is not a valid image: write a reference such as postgres:17, and set any variables that it uses", s.out.Image)
	}
}

var (
	variableName = regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_.-]{0,127}$`)
	// secretName and secretValue find the secrets that are written in the compose file itself.
	secretName  = regexp.MustCompile(`(?i)(passw(or)?d|passphrase|secret|token|(^|_)(pass|pwd?|key|salt)$|(api|private|access)_?key)`)
	secretValue = regexp.MustCompile(`(?i)://[^/@\s]*:[^/@\s]+@|password=|` + credentialInURL)
)

// credentialInURL matches a password in a URL or in a Go MySQL connection string, and a token in place of an HTTP URL's user. It does not
// match a reference to a variable or a generated secret.
const credentialInURL = `://[^/@\s]*:[^/@\s$][^/@\s]*@|\w:[^@\s$]+@tcp\(|https?://[\w.-]{20,}@` //nolint:gosec // A pattern.

// keyOfMostVariables returns the key that sets most of the service's variables.
func (s *service) keyOfMostVariables() string {
	if 2*len(s.project.written[s.in.Name].Environment) < len(s.in.Environment) {
		return "env_file"
	}
	return "environment"
}

func (s *service) variables() {
	written := s.project.written[s.in.Name].Environment
	if n := len(s.in.Environment); n > maxEntries { // Refuse before any work for each variable. The exact limit is checked later.
		s.refuse(s.keyOfMostVariables(), "the service has %d variables, but the maximum is %d: remove some", n, steading.MostServiceVariables)
		return
	}
	for _, name := range slices.Sorted(maps.Keys(s.in.Environment)) {
		switch value := s.in.Environment[name]; {
		case generatedsecrets.IsVariable(name):
			if _, listed := written[name]; listed { // Otherwise, .env overrides the secret and is also an env_file.
				s.refuse("environment", "the name %s is reserved: assign the secret to another variable, as in PASSWORD: ${%[1]s}", name)
			}
		case value == nil: // Listed without a value, and not set in .env or the shell.
			s.unsetVariable(name)
		case !variableName.MatchString(name):
			s.refuse("environment", "%q is not a valid variable name: use letters, digits, _, . and -", name[:min(len(name), 20)])
		case *value != "" && (written[name] == nil || s.isPrivateValue(name, *value) || looksSecret(name, *value) || !fits(*value, maxValue)):
			s.addSecretVariable(name, *value)
		default:
			s.out.Env = append(s.out.Env, steading.ServiceVariable{Name: name, Value: *value})
		}
	}
}

// isPrivateValue reports whether a variable's value comes from the shell, from .env or from an untracked compose file.
func (s *service) isPrivateValue(name, value string) bool {
	return s.project.origins.isExternalValue(name, value) || s.project.origins.untracked[value]
}

// unsetVariable removes a variable that the image may set, as docker does. The claim does not depend on whether the image really sets the
// variable, so it is the same whether or not the registry is reachable.
func (s *service) unsetVariable(name string) {
	switch {
	case !variableName.MatchString(name), strings.HasPrefix(name, "STEADING_"): // These names are not valid in a claim.
	case s.in.Name != s.options.Runtime:
		s.out.UnsetEnv = append(s.out.UnsetEnv, name)
		if InCloudRegistry(s.out.Image) && len(s.in.Entrypoint) == 0 && s.imageMaySet(name) {
			s.changed("environment", "%s has no value, but keeps the image's value if the platform cannot read the image's command from its registry; "+
				"set \"entrypoint\", or write \"%[1]s=\" to make the variable empty", name)
		}
	case s.imageMaySet(name):
		s.changed("environment", "%s has no value, so the dev container keeps the image's value; write \"%[1]s=\" to make it empty", name)
	}
}

func (s *service) imageMaySet(name string) bool {
	image, known := s.options.Inspect.Of(s.out.Image)
	return !known || slices.ContainsFunc(image.Env, func(v string) bool { return strings.HasPrefix(v, name+"=") })
}

func looksSecret(name, value string) bool {
	rest := generatedPassword.ReplaceAllString(value, "")
	onlyRefers := rest == "" && value != ""
	return IsSecretName(name) && !onlyRefers || secretValue.MatchString(rest)
}

// IsSecretName reports whether a variable's name suggests a password or a key.
func IsSecretName(name string) bool {
	return secretName.MatchString(name) && !strings.HasSuffix(name, "_FILE")
}

func fits(text string, most int) bool { return len(text) <= most && utf8.ValidString(text) }

func (s *service) addSecretVariable(name, value string) {
	if err := envfile.CheckVariable(name, value); err != nil {
		s.refuse("environment", "%v", err)
	}
	s.out.Env = append(s.out.Env, steading.ServiceVariable{Name: name, From: s.storeInSecret(names.ComposeVariableKey(s.out.Name, name), []byte(value))})
}

var (
	// passwordInWord matches a password in a URL or an option, unless it refers to a variable or a generated secret.
	passwordInWord = regexp.MustCompile(`(?i)password=["']?[^\s"'$]|` + credentialInURL)
	// optionName matches an option without a value.
	optionName = regexp.MustCompile(`^(--[a-z][-a-z]*|-[A-Za-z])$`)
)

// HasPassword reports whether a word of a command, a script or a config has a password in a URL or an option.
func HasPassword(text string) bool { return passwordInWord.MatchString(text) }

// privateWords reports, for each word of a command, whether it must be kept out of the claim.
func (s *service) privateWords(command []string) []bool {
	private := s.project.origins.privateWords(command)
	for i, word := range command {
		// The platform reads the program's name and its options to recognize an init or a database server.
		isProgram := i == 0 && !strings.Contains(word, " ") && (path.IsAbs(word) || productOf(s.in).Data != "")
		isUntracked := s.project.origins.untracked[word] && word != "" && !isProgram && !optionName.MatchString(word)
		private[i] = private[i] || isUntracked || HasPassword(word)
	}
	return private
}

// wordVariablePrefix starts the name of each variable that carries a word of a command.
const wordVariablePrefix = "COMPOSE_"

// words returns a command for the claim. A word that is secret, or too long, is replaced by a variable. label makes the variables' names
// unique among the service's commands.
func (s *service) words(label string, command []string, longest int) []string {
	words := slices.Clone(command)
	for i, private := range s.privateWords(command) {
		if !private && fits(words[i], longest) {
			continue
		}
		name := fmt.Sprintf(wordVariablePrefix+"%s_%d", strings.ToUpper(label), i)
		s.addSecretVariable(name, words[i])
		words[i] = "$(" + name + ")"
	}
	return words
}

func (s *service) command() {
	s.out.Command, s.out.Args = s.words("entrypoint", s.in.Entrypoint, maxValue), s.words("command", s.in.Command, maxValue)
	cleared := s.in.Entrypoint != nil && strings.Join(s.in.Entrypoint, "") == ""
	switch {
	case cleared && len(s.in.Command) == 0:
		s.refuse("entrypoint", "an empty entrypoint needs a command: set the key \"command\"")
	case cleared:
		s.out.Command, s.out.Args = s.out.Args, nil
	case s.in.Command != nil && len(s.in.Command) == 0 && s.in.Entrypoint == nil:
		s.changed("command", "an empty command does not clear the image's command; set \"entrypoint\" to clear it")
	case len(s.out.Command) > 0 && len(s.out.Args) == 0 && s.in.Name != s.options.Runtime:
		s.Entrypoints = append(s.Entrypoints, s.out.Name)
	}
}

var userName = regexp.MustCompile(`^([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]{0,31})(:([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]{0,31}))?$`)

// IsUser reports whether text is valid as a container's user in a claim.
func IsUser(text string) bool { return userName.MatchString(text) }

// maxStopSeconds is the longest time that a service may take to stop.
const maxStopSeconds = 600

func (s *service) process() {
	s.out.WorkingDir, s.out.User, s.out.Init = s.in.WorkingDir, strings.TrimSuffix(s.in.User, ":"), s.in.Init
	s.out.Terminal = s.in.Tty || s.in.StdinOpen
	if s.out.WorkingDir != "" && !path.IsAbs(s.out.WorkingDir) {
		s.refuse("working_dir", "write an absolute path")
	}
	if s.out.User != "" && !IsUser(s.out.User) {
		s.refuse("user", "%q is not a valid user: write a name or a number, such as postgres or 1000:1000", s.out.User)
	}
	if s.in.StopGracePeriod != nil {
		s.out.StopTimeoutSeconds = seconds(time.Duration(*s.in.StopGracePeriod), 1, maxStopSeconds)
		if time.Duration(*s.in.StopGracePeriod) > maxStopSeconds*time.Second {
			s.changed("stop_grace_period", "limited to ten minutes, which is the maximum")
		}
	}
}

func seconds(d time.Duration, least, most int32) int32 {
	return int32(min(max(math.Ceil(d.Seconds()), float64(least)), float64(most)))
}

// Bounds of a ready check, in seconds.
const (
	leastWithin, maxWithin = 120, 1500
	// leastTimeout is the claim's default. A shorter timeout is not passed on, because a check runs more slowly with a service's CPU limit
	// than on a user's computer.
	leastTimeout, maxTimeout = 10, 600
)

func (s *service) health() {
	h := s.healthcheck()
	switch {
	case h == nil, isOff(h):
		return
	case s.out.Once:
		s.changed("healthcheck", "has no effect on a service that runs once")
		return
	case len(h.Test) < 2:
		s.changed("healthcheck", "the image's own health check is not known, so it is not used; define the check under healthcheck.test")
		return
	}
	command := s.words("healthcheck", h.Test[1:], maxWordOfCheck)
	if h.Test[0] == "CMD-SHELL" {
		command = []string{"/bin/sh", "-c", strings.Join(command[:min(len(command), 1)], "")}
	}
	or := func(d *types.Duration, fallback time.Duration) time.Duration {
		return min(cmp.Or(time.Duration(*cmp.Or(d, new(types.Duration))), fallback), time.Hour)
	}
	retries := min(cmp.Or(*cmp.Or(h.Retries, new(uint64)), 3), maxWithin)
	// Compute the longest time that docker would take to mark the container as unhealthy. The fallback values are docker's defaults.
	timeout := or(h.StartPeriod, 0) + time.Duration(retries)*(or(h.Interval, 30*time.Second)+or(h.Timeout, 30*time.Second))
	s.out.Ready = &steading.ReadyCheck{Command: command, WithinSeconds: seconds(timeout, leastWithin, maxWithin)}
	s.checkTimeout(or(h.Timeout, 30*time.Second))
	if cmp.Or(h.Interval, h.StartPeriod, h.StartInterval) != nil || h.Retries != nil {
		s.changed("healthcheck", "the check runs every second until it passes, then every ten seconds; the intervals, start_period and retries only set the startup timeout")
	}
	// Subtract the timeouts of the individual checks before comparing, because few checks run until they time out.
	if timeout-time.Duration(retries)*or(h.Timeout, 30*time.Second) > maxWithin*time.Second {
		s.changed("healthcheck", "the startup timeout is limited to %d minutes, which is the maximum", maxWithin/60)
	}
}

// checkTimeout sets the timeout of one run of the service's health check.
func (s *service) checkTimeout(timeout time.Duration) {
	if limited := seconds(timeout, leastTimeout, maxTimeout); limited > leastTimeout {
		s.out.Ready.TimeoutSeconds = limited
	}
	switch {
	case timeout < leastTimeout*time.Second:
		s.changed("healthcheck", "the timeout is raised to ten seconds, which is the minimum")
	case timeout > maxTimeout*time.Second:
		s.changed("healthcheck", "the timeout is limited to ten minutes, which is the maximum")
	}
}
