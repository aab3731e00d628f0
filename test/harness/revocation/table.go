// Package revocation lists every credential with its outcome after every way to lose access. The tests of providers/runtime/revocation
// check each cell, and make generate writes the table in docs/reference/access.md from the same data.
package revocation

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Limit is the time within which a credential stops working.
const Limit = time.Minute

// A Loss is a way to lose access. Its value is the column heading in the documentation.
type Loss string

// Ways to lose access.
const (
	Logout           Loss = "sign-out of its session"
	SessionExpiry    Loss = "expiry of its session"
	InvitationExpiry Loss = "expiry of a CI invitation"
	Removal          Loss = "removal from the Tenant"
	SignOut          Loss = "`invite --sign-out`"
	Replace          Loss = "`invite --replace`"
	Revoke           Loss = "`invite --revoke`"
	Deletion         Loss = "deletion of the Account"
)

// Losses returns the table's columns.
func Losses() []Loss {
	return []Loss{Logout, SessionExpiry, InvitationExpiry, Removal, SignOut, Replace, Revoke, Deletion}
}

// A Credential is a kind of credential that gives access. Its value is the row label in the documentation.
type Credential string

// The values of Credential.
const (
	TerminalSession    Credential = "a terminal session"
	APIToken           Credential = "a token for the API server"             //nolint:gosec,nolintlint // A label.
	NamespaceToken     Credential = "a token for an environment's namespace" //nolint:gosec,nolintlint // A label.
	Connection         Credential = "an open `exec`, `ssh` or `sync` connection"
	AgentToken         Credential = "a coding agent's token for MCP" //nolint:gosec,nolintlint // A label.
	AgentCommand       Credential = "a coding agent's running command"
	WebCookie          Credential = "the cookie of the web UI"
	URLCookie          Credential = "the cookie of an `Owners` or `Team` URL"
	URLToken           Credential = "a token for an `Owners` or `Team` URL" //nolint:gosec,nolintlint // A label.
	SignedInCookie     Credential = "the cookie of a `SignedIn` URL"
	SignedInToken      Credential = "a token for a `SignedIn` URL" //nolint:gosec,nolintlint // A label.
	OpenLink           Credential = "a link from `open`"
	TerminalLink       Credential = "a link from `login --link`"
	DeviceLink         Credential = "a link from \"Add device\""
	UnmarkedConnection Credential = "an open connection without a session ID"
	UnmarkedToken      Credential = "a URL token without a session ID" //nolint:gosec,nolintlint // A label.
)

// An Exception explains why a credential keeps working.
type Exception string

const (
	shared Exception = "All users of an environment share these tokens. Each token expires after ten minutes, and can open new connections until then."
	noRole Exception = "The user is still signed in, but has no role in the tenant. `SignedIn` admits every user who is signed in."
	// unmarked is the exception for credentials without a session ID. It is also the limit of what a sign-out can enforce, because the
	// client chooses whether it sends its session ID.
	unmarked Exception = "The credential depends only on the Account. The same applies to a client that deliberately omits its session ID. " +
		"If a session was stolen, use `--sign-out` without `--session`."
)

// A Row lists the losses that a credential survives. The credential stops working after any other loss.
type Row struct {
	Credential Credential
	Survives   map[Loss]Exception
}

// Rows returns the table.
func Rows() []Row {
	return []Row{
		{Credential: TerminalSession},
		{Credential: APIToken},
		{NamespaceToken, map[Loss]Exception{Logout: shared, SessionExpiry: shared}},
		{Credential: Connection},
		{Credential: AgentToken},
		{Credential: AgentCommand},
		{WebCookie, map[Loss]Exception{Removal: noRole}},
		{Credential: URLCookie},
		{Credential: URLToken},
		{SignedInCookie, map[Loss]Exception{Removal: noRole}},
		{SignedInToken, map[Loss]Exception{Removal: noRole}},
		{Credential: OpenLink},
		{TerminalLink, map[Loss]Exception{Removal: noRole}},
		{DeviceLink, map[Loss]Exception{Removal: noRole}},
		{UnmarkedConnection, map[Loss]Exception{Logout: unmarked, SessionExpiry: unmarked}},
		{UnmarkedToken, map[Loss]Exception{Logout: unmarked, SessionExpiry: unmarked}},
	}
}

// Markdown returns the table for the manual, followed by the numbered exceptions.
func Markdown() string {
	var (
		out   strings.Builder
		notes []Exception
	)
	out.WriteString("| credential |")
	for _, loss := range Losses() {
		fmt.Fprintf(&out, " %s |", loss)
	}
	out.WriteString("\n|---|" + strings.Repeat("---|", len(Losses())) + "\n")
	for _, row := range Rows() {
		fmt.Fprintf(&out, "| %s |", row.Credential)
		for _, loss := range Losses() {
			why, survives := row.Survives[loss]
			if !survives {
				out.WriteString(" revoked |")
				continue
			}
			if !slices.Contains(notes, why) {
				notes = append(notes, why)
			}
			fmt.Fprintf(&out, " **valid** (%d) |", slices.Index(notes, why)+1)
		}
		out.WriteString("\n")
	}
	out.WriteString("\n")
	for i, why := range notes {
		fmt.Fprintf(&out, "%d. %s\n", i+1, why)
	}
	return out.String()
}
