package access

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"time"

	"filippo.io/age"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/ticket"
	"github.com/steading-dev/steading/providers/internal/requestsession"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
	"github.com/steading-dev/steading/providers/runtime/signingkey"
)

// issueTicket returns a link or a token for the gate, encrypted to the recipient. An admission policy has verified the requester's
// identity.
func (r *reconciler) issueTicket(ctx context.Context, id v1alpha1.Identity, q v1alpha1.AccessRequestSpec) (*v1alpha1.IssuedToken, error) {
	to, err := age.ParseX25519Recipient(q.Recipient)
	if err != nil {
		return nil, errNoRecipient
	}
	p, err := r.gateToken(ctx, id, q)
	if err != nil {
		return nil, err
	}
	issued := &v1alpha1.IssuedToken{ExpiresAt: metav1.Unix(p.Expires, 0)}
	var address *url.URL
	if q.Ticket.Service != "" {
		address, err = r.serviceURL(ctx, id, q.Ticket.Service)
		if err != nil {
			return nil, err
		}
		p.Kind, p.Host, p.ID = ticket.Ticket, address.Hostname(), rand.Text()
		p.SessionEnds, p.Expires = p.Expires, time.Now().Add(ticket.Life).Unix()
	}
	key, err := signingkey.Private(ctx, r.uncached, r.client, names.TicketKey)
	if err != nil {
		return nil, err
	}
	text, err := p.Sign(key)
	if err != nil {
		return nil, err
	}
	if address != nil {
		text = httpproto.Link(address, text)
	}
	issued.Ciphertext, err = encrypt(text, to)
	return issued, err
}

// gateToken returns a gate token for the requester. The gate checks owners, members and viewers against the Tenant on each request. Any
// other requester is authorized by RBAC rules, which the gate cannot check. The gate token of such a requester is therefore as short-lived
// as a Kubernetes token.
func (r *reconciler) gateToken(ctx context.Context, id v1alpha1.Identity, q v1alpha1.AccessRequestSpec) (*ticket.Pass, error) {
	tenant, err := r.tenant(ctx, id)
	if err != nil {
		return nil, err
	}
	user, groups := q.Ticket.User, q.Ticket.Groups
	owners := gateconfig.Subjects(tenant.Owners)
	who := ticket.Visitor{User: user, Groups: owners.Among(groups), Guest: q.Requester == nil && !owners.Include(user, groups)}
	if q.Requester != nil {
		people, err := r.people(ctx, id)
		if err != nil {
			return nil, err
		}
		who.Groups = append(who.Groups, gateconfig.Team(tenant.Team(), people.Invited()).Among(user, groups)...)
	}
	seconds := int64(q.Ticket.Seconds)
	if who.Guest {
		seconds = min(seconds, tokenSeconds)
	}
	now := time.Now()
	from, err := requestsession.Of(ctx, r.uncached, user, q.Session, now)
	if err != nil {
		return nil, err
	}
	return &ticket.Pass{
		Visitor: who, Origin: ticket.Origin{OriginID: from, IssuedAt: now.Unix()},
		Kind: ticket.Token, Environment: string(id.UID), Expires: now.Unix() + seconds,
	}, nil
}

// serviceURL returns the URL of an exposed service.
func (r *reconciler) serviceURL(ctx context.Context, id v1alpha1.Identity, service string) (*url.URL, error) {
	edge := &v1alpha1.Edge{}
	err := r.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Environment(id.Tenant, id.Environment)}, edge)
	if err != nil && !kerrors.IsNotFound(err) {
		return nil, err
	}
	services := edge.Spec.ForProvider.Services
	i := slices.IndexFunc(services, func(s v1alpha1.ExposedService) bool { return s.Name == service })
	if i < 0 {
		return nil, fmt.Errorf("the service %s is not exposed: add it to spec.expose.services", service)
	}
	first, err := url.Parse(edge.Status.AtProvider.URL)
	if err != nil || first.Host == "" {
		return nil, errors.New("the environment has no URL yet: see its condition Exposed")
	}
	address := &url.URL{Scheme: first.Scheme, Host: services[i].Host}
	if first.Port() != "" {
		address.Host = net.JoinHostPort(address.Host, first.Port())
	}
	return address, nil
}
