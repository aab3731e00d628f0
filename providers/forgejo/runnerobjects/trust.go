package runnerobjects

import (
	"path"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// systemCAs are the usual CA folders. SSL_CERT_DIR replaces the defaults, so it has to list them.
const systemCAs = "/etc/ssl/certs:/etc/pki/tls/certs"

// trust adds the server's CA, if it has one, to the image's CAs: for Go binaries such as the runner, for JavaScript actions, and for git.
// It preserves the values already in env.
func trust(env []corev1.EnvVar, server steading.Forge) []corev1.EnvVar {
	if len(server.CABundle) == 0 {
		return env
	}
	if dirs := variable(env, "SSL_CERT_DIR"); dirs == nil {
		env = append(env, corev1.EnvVar{Name: "SSL_CERT_DIR", Value: caFolder + ":" + systemCAs})
	} else if dirs.ValueFrom == nil {
		dirs.Value = caFolder + ":" + dirs.Value
	}
	file := path.Join(caFolder, caKey)
	if variable(env, "NODE_EXTRA_CA_CERTS") == nil {
		env = append(env, corev1.EnvVar{Name: "NODE_EXTRA_CA_CERTS", Value: file})
	}
	// http.sslCAInfo replaces git's CAs, so set it only for this server's URL.
	return configureGit(env, "http."+server.URL+".sslCAInfo", file)
}

// configureGit appends a setting to those that git reads from GIT_CONFIG_* environment variables. It returns env unchanged if
// GIT_CONFIG_COUNT is not a literal number.
func configureGit(env []corev1.EnvVar, key, value string) []corev1.EnvVar {
	const name = "GIT_CONFIG_COUNT"
	if variable(env, name) == nil {
		env = append(env, corev1.EnvVar{Name: name, Value: "0"})
	}
	count := variable(env, name)
	n, err := strconv.Atoi(count.Value)
	if err != nil {
		return env
	}
	count.Value = strconv.Itoa(n + 1)
	return append(env,
		corev1.EnvVar{Name: "GIT_CONFIG_KEY_" + strconv.Itoa(n), Value: key},
		corev1.EnvVar{Name: "GIT_CONFIG_VALUE_" + strconv.Itoa(n), Value: value})
}

func variable(env []corev1.EnvVar, name string) *corev1.EnvVar {
	if n := slices.IndexFunc(env, func(e corev1.EnvVar) bool { return e.Name == name }); n >= 0 {
		return &env[n]
	}
	return nil
}
