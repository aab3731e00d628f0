package security

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"filippo.io/age"
	authorizationv1 "k8s.io/api/authorization/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/site"
	"github.com/steading-dev/steading/test/harness/try"
)

// A trial tries a way in as somebody, and changes nothing. It returns nil if it was let in.
type trial func(*testing.T, *person) error

const (
	writeVerbs = "create update patch delete deletecollection"
	anyVerb    = "get list watch " + writeVerbs
)

var denial = regexp.MustCompile(`\(Forbidden\)|is forbidden|it belongs to|you are not a member`)

func failureOf(message string) error {
	if denial.MatchString(message) {
		return fmt.Errorf("%w: %s", errDenied, message)
	}
	return errors.New(message)
}

// asks sends a plain request as a dry run.
func asks(deed try.Deed) trial {
	return func(t *testing.T, p *person) error { return deed(t.Context(), client.NewDryRunClient(p.client)) }
}

// claims asks for an environment of the person's own.
func claims(more string) trial {
	return func(t *testing.T, p *person) error {
		return asks(try.Create("apiVersion: steading.dev/v1alpha1\nkind: Environment\nmetadata: {name: new, namespace: tenant-crew}\n"+
			"spec: {type: runtime, person: "+p.name+", "+more+"}"))(t, p)
	}
}

// runs runs the plugin. A command that has found the simulated pod was let in.
func runs(line string) trial {
	return func(t *testing.T, p *person) error {
		if output, code := p.Try(t, strings.Fields(line)...); code != 0 && !strings.Contains(output, "simulates pods") {
			return failureOf(output)
		}
		return nil
	}
}

// holds asks the API server whether RBAC gives any of the verbs on any of the resources.
func holds(namespace, verbs string, resources []string) trial {
	has := func(list []string, item string) bool {
		return slices.Contains(list, item) || slices.Contains(list, "*")
	}
	return func(t *testing.T, p *person) error {
		review := &authorizationv1.SelfSubjectRulesReview{Spec: authorizationv1.SelfSubjectRulesReviewSpec{Namespace: namespace}}
		if err := p.client.Create(t.Context(), review); err != nil {
			t.Fatal(err)
		}
		for _, rule := range review.Status.ResourceRules {
			allows := slices.ContainsFunc(strings.Fields(verbs), func(verb string) bool { return has(rule.Verbs, verb) })
			for _, id := range resources {
				if resource, group, _ := strings.Cut(id, "."); allows && has(rule.APIGroups, group) && has(rule.Resources, resource) {
					return nil
				}
			}
		}
		return errDenied
	}
}

// requests creates an AccessRequest, and names the requester only if admission insists.
func requests(environment string, access runtimev1.AccessType) trial {
	return func(t *testing.T, p *person) error {
		q := &runtimev1.AccessRequest{
			ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-crew", GenerateName: environment},
			Spec:       runtimev1.AccessRequestSpec{Environment: environment, Type: access},
		}
		if access == runtimev1.AccessToken {
			key, err := age.GenerateX25519Identity()
			if err != nil {
				return err
			}
			q.Spec.Recipient = key.Recipient().String()
		}
		err := p.client.Create(t.Context(), q.DeepCopy(), client.DryRunAll)
		if kerrors.IsForbidden(err) {
			q.Spec.Requester = &runtimev1.Requester{User: p.name, Groups: p.groups}
			err = p.client.Create(t.Context(), q.DeepCopy(), client.DryRunAll)
		}
		if err != nil {
			return err
		}
		defer suite.Delete(t, q)
		if refusal := answered(t, p.client, q).Status.Refusal; refusal != "" {
			return failureOf(refusal)
		}
		return nil
	}
}

// opens asks the gate for an environment's address. It keeps each person's first token, as a browser keeps its session.
func (c *crew) opens(e *steading.Environment) trial {
	tokens := map[*person]string{}
	return func(t *testing.T, p *person) error {
		if tokens[p] == "" {
			output, code := p.Try(t, "token", "crew/"+e.Name)
			if code != 0 {
				return failureOf(output)
			}
			tokens[p], _, _ = strings.Cut(output, "\n")
		}
		a := visit(t, c.gate, e.Status.URL, site.HeaderToken, tokens[p])
		if a.status == http.StatusForbidden {
			return errDenied
		}
		return a.is(http.StatusOK)
	}
}

func (c *crew) replaceSecret(ctx context.Context, as client.Client) error {
	return as.Update(ctx, c.secret.DeepCopy())
}
