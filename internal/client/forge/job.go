// Package forge finds the pull request of a CI job, and reads and updates it on Forgejo, Gitea, GitHub or GitLab.
//
// It needs only a few API requests per forge, so it does not use their large client libraries.
package forge

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"regexp"
	"strconv"
	"strings"
)

// A Job is one run of CI for a pull request.
type Job struct {
	*PullRequest
	// Commit is the commit that triggered the job. If it is empty, the pull request's newest commit applies.
	Commit string
	// Log is the URL of the job's log, or empty.
	Log string
	// Stops is true if the job must remove the preview, even if the pull request is open.
	Stops bool
	// ObeysOutput is true if the runner interprets certain lines of the job's output as workflow commands.
	ObeysOutput bool
}

// FindJob detects the current CI job from its environment variables. address is normally empty. If the variables do not identify a pull
// request, pass the pull request's URL as address.
func FindJob(address string, getenv func(string) string) (j Job, err error) {
	switch {
	case address != "":
		j.PullRequest, err = parsePullRequestURL(address)
	case getenv("GITLAB_CI") != "":
		j, err = gitLabJob(getenv)
	case getenv("GITHUB_EVENT_PATH") != "":
		j, err = actionsJob(getenv)
	default:
		err = errors.New("not running in a CI job of Forgejo, Gitea, GitHub or GitLab: give the pull request's URL")
	}
	if err != nil {
		return Job{}, err
	}
	j.session = &session{}
	j.jobIsCheck = j.dialect == gitLab && getenv("GITLAB_CI") != ""
	j.ObeysOutput = getenv("GITHUB_ACTIONS") != ""
	for _, variable := range j.dialect.tokens {
		j.token = cmp.Or(j.token, strings.TrimSpace(getenv(variable)))
	}
	if j.token == "" {
		return Job{}, fmt.Errorf("%s is not set: give the job a token that %s%s", j.dialect.tokens[0], j.dialect.rights, j.dialect.hidden)
	}
	return j, nil
}

// IsToken reports whether a variable's value contains the job's token.
func (j Job) IsToken(value string) bool { return j.token != "" && strings.Contains(value, j.token) }

// actionsJob returns the job of a GitHub Actions run. It also handles Forgejo and Gitea, whose runners set GitHub's variables.
func actionsJob(getenv func(string) string) (Job, error) {
	var event struct {
		PullRequest hubPull `json:"pull_request"`
	}
	text, err := os.ReadFile(getenv("GITHUB_EVENT_PATH"))
	if err == nil {
		err = json.Unmarshal(text, &event)
	}
	if err != nil {
		return Job{}, fmt.Errorf("cannot read the job's event: %w", err)
	}
	if event.PullRequest.Number == 0 {
		return Job{}, fmt.Errorf("the event %q has no pull request: run the workflow on pull_request_target or pull_request, or give the pull request's URL", getenv("GITHUB_EVENT_NAME"))
	}
	p := &PullRequest{
		Repository: getenv("GITHUB_REPOSITORY"), Number: event.PullRequest.Number,
		dialect: gitHub, server: strings.TrimSuffix(getenv("GITHUB_SERVER_URL"), "/"), api: getenv("GITHUB_API_URL"),
	}
	run := getenv("GITHUB_RUN_ID")
	if strings.HasSuffix(p.api, gitea.apiPath) {
		p.dialect = gitea
		p.api = p.server + gitea.apiPath
		// Since 1.26, Gitea reads the number as a run's ID unless the query says otherwise. Forgejo ignores the query.
		run = getenv("GITHUB_RUN_NUMBER") + "?by_index=1"
	}
	return Job{PullRequest: p, Commit: event.PullRequest.Head.SHA, Log: p.server + "/" + p.Repository + "/actions/runs/" + run}, nil
}

func gitLabJob(getenv func(string) string) (Job, error) {
	number, err := strconv.Atoi(getenv("CI_MERGE_REQUEST_IID"))
	if err != nil {
		return Job{}, errors.New("this pipeline has no merge request: give the job the rule `if: $CI_MERGE_REQUEST_IID`, or give the merge request's URL")
	}
	p := &PullRequest{
		Repository: getenv("CI_MERGE_REQUEST_PROJECT_PATH"), Number: number, dialect: gitLab, server: getenv("CI_SERVER_URL"), api: getenv("CI_API_V4_URL"),
	}
	// A merged results pipeline runs on a separate merge commit, so prefer the commit of the source branch.
	commit := cmp.Or(getenv("CI_MERGE_REQUEST_SOURCE_BRANCH_SHA"), getenv("CI_COMMIT_SHA"))
	return Job{PullRequest: p, Commit: commit, Log: getenv("CI_JOB_URL"), Stops: getenv("CI_ENVIRONMENT_ACTION") == "stop"}, nil
}

var (
	hubAddress = regexp.MustCompile(`^((?:/[\w.-]+)*?)/([\w.-]+/[\w.-]+)/(pulls?)/([1-9][0-9]{0,8})(?:/[a-z]*)?$`)
	labAddress = regexp.MustCompile(`^()/([\w.-]+(?:/[\w.-]+)+)/(-/merge_requests)/([1-9][0-9]{0,8})(?:/[a-z]*)?$`)
)

// parsePullRequestURL parses the URL of a pull request, and identifies the kind of forge from the URL's path.
func parsePullRequestURL(address string) (*PullRequest, error) {
	u, err := url.Parse(address)
	if err == nil && u.Host != "" && u.User == nil && (u.Scheme == "https" || u.Scheme == "http") {
		for _, d := range []*dialect{gitLab, gitHub, gitea} {
			if m := d.address.FindStringSubmatch(u.Path); m != nil && m[3] == d.page {
				p := &PullRequest{Repository: m[2], dialect: d, server: u.Scheme + "://" + u.Host + m[1]}
				p.Number, _ = strconv.Atoi(m[4]) // Atoi cannot fail: the regexp matched only digits.
				p.api = p.server + d.apiPath
				if p.server == "https://github.com" {
					p.api = "https://api.github.com"
				}
				return p, nil
			}
		}
	}
	// Do not include the URL in the error, since it may contain a password.
	return nil, errors.New("give the pull request's URL as your browser shows it, such as https://github.com/acme/shop/pull/7")
}
