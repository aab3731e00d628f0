//go:build tools

// Package tools pins the External Secrets operator, which provides the credentials of Contexts in tests.
package tools

import _ "github.com/external-secrets/external-secrets"
