package install

import "testing"

func TestMCPIsEnabledOnlyOnRequest(t *testing.T) {
	with := func(login string) answers {
		values := `{packages: {install: true}, login: {url: "https://sso.example.com", apiServer: {url: "https://k8s.example.com"}` + login + `}}`
		return installed(t).with(answers{ourRelease: revision{version: "0.9.0", values: values, tested: true}.list(t)})
	}
	const show = "install --print values "
	off, on := with(""), with(", mcp: true")
	off.want(t, show, "k8s.example.com", "!mcp")
	off.want(t, show+"--mcp", "mcp: true")
	off.want(t, "install --dry-run --mcp", "Coding agents at https://sso.example.com/mcp")
	on.want(t, show, "mcp: true")
	on.want(t, show+"--mcp=false", "mcp: false")
	installed(t).want(t, "install --mcp --https off", "error: signing in needs HTTPS URLs")
}

func TestALaterRunChangesTheSignIn(t *testing.T) {
	with := func(login string) answers {
		values := `{packages: {install: true}, login: {url: "https://sso.example.com", clientID: c, clientSecretName: s, usernameClaim: email, ` + login + `}}`
		return installed(t).with(answers{ourRelease: revision{version: "0.9.0", values: values, tested: true}.list(t)})
	}
	const show = "install --print values "
	guessed := with("issuer: i, scopes: [email, profile, offline_access]")
	guessed.want(t, show, "- offline_access")
	guessed.want(t, show+"--issuer i", "issuer: i", "!scopes")
	guessed.want(t, show+"--tenant acme --member group:dev", "issuer: i", "!scopes")
	with("issuer: i, scopes: [email, teams]").want(t, show+"--issuer i", "- teams")

	entra := with("issuer: 'https://login.microsoftonline.com/1/v2.0', apiServer: {url: 'https://k8s.example.com', trustsIssuer: false}")
	entra.want(t, "install --dry-run", "Entra ID does not verify")
	entra.want(t, "install --dry-run --username-claim oid", "1. ", "!Entra ID does not verify")
	installed(t).want(t, "install --username-claim oid", "error: --username-claim needs an identity provider")
}
