package trace

import (
	"cmp"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// AddressOf returns the URL of an exposed service, or "".
func AddressOf(e *steading.Environment, service string) string {
	for _, a := range e.Status.Addresses {
		if a.Name == service {
			return a.URL
		}
	}
	return ""
}

// routesOf describes the routes of a host that specify a service.
func routesOf(x steading.Expose, host string) (routes []string) {
	for _, r := range x.Routes {
		if r.Host == host && r.Service != "" {
			routes = append(routes, cmp.Or(r.Path, steading.RootPath)+" to "+r.Service)
		}
	}
	return routes
}

// Audience returns a short description of who may open a URL.
func Audience(people steading.People, a steading.Address) string {
	who := "public"
	switch a.Access {
	case steading.AccessOwners:
		who = "login for " + invited(people)
	case steading.AccessTeam:
		who = "login for the team"
	case steading.AccessSignedIn:
		who = "login for everybody"
	default:
	}
	if len(a.PublicPaths) > 0 {
		who += "; public: " + strings.Join(a.PublicPaths, ", ")
	}
	return who
}

// invited describes the users who may sign in to a URL with access Owners.
func invited(people steading.People) string {
	person := strings.TrimPrefix(people.Person, names.AccountPrefix) // Drop the prefix: the text already follows the word "login".
	switch shared := len(steading.People{SharedWith: people.SharedWith}.Invited()) > 0; {
	case person != "" && shared:
		return person + ", owners and users with shared access"
	case person != "":
		return person + " and owners"
	case shared:
		return "owners and users with shared access"
	default:
		return "owners"
	}
}

// PublicNote returns a note about the URLs and paths that do not require sign-in, or "" if there are none.
func PublicNote(e *steading.Environment) string {
	var public []string
	for _, a := range e.Status.Addresses {
		if !a.Access.NeedsLogin() {
			public = append(public, a.URL)
		}
		for _, path := range a.PublicPaths {
			public = append(public, a.URL+path)
		}
	}
	switch {
	case len(public) == 0:
		return ""
	case e.Status.Access.NeedsLogin():
		return "Public, without sign-in: " + strings.Join(public, " ")
	default:
		return "The environment's URLs are public. Pass --access Owners to require sign-in."
	}
}

// AwaitsCertificate reports whether an environment has URLs whose certificate is still being issued.
func AwaitsCertificate(e *steading.Environment) bool {
	return len(e.Status.Addresses) > 0 && e.Status.GetCondition(steading.ConditionCertificateReady).Reason == steading.ReasonIssuing
}
