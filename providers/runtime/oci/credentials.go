package oci

import "github.com/steading-dev/steading/internal/pullsecret"

// Credentials holds the credentials for registries. A credential is sent only to its registry and to the token service that the registry
// specifies.
type Credentials = pullsecret.Logins

// ParseCredentials reads the key .dockerconfigjson of a Secret.
func ParseCredentials(dockerconfigjson []byte) (Credentials, error) {
	return pullsecret.Parse(dockerconfigjson)
}
