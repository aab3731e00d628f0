package platform

import (
	"context"
	"encoding/base64"
	"fmt"
	"regexp"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// edgeAdmin is the user that the examples authenticate as on the edge cluster.
const edgeAdmin = "edge-admin"

// placeholder matches the variables in examples whose values are available only once the edge cluster is running.
var placeholder = regexp.MustCompile(`\$\{EDGE_[A-Z]+\}`)

// fill replaces placeholders in objects: ${EDGE_ADDRESS} with the address of the edge's API server, and ${EDGE_CA},
// ${EDGE_CERTIFICATE} and ${EDGE_KEY} with its CA and client credentials in base64.
func (p *Platform) fill(ctx context.Context, objects []*unstructured.Unstructured) error {
	var values map[string]string
	for _, o := range objects {
		asks := false
		replaced(o.Object, func(s string) string { asks = asks || placeholder.MatchString(s); return s })
		if !asks {
			continue
		}
		if p.Edge == nil {
			return fmt.Errorf("cannot fill in %s: the manifest needs the edge cluster, but this platform was started without an edge cluster", claimOf(o))
		}
		if values == nil {
			var err error
			if values, err = p.edgeValues(ctx); err != nil {
				return err
			}
		}
		replaced(o.Object, func(s string) string {
			return placeholder.ReplaceAllStringFunc(s, func(name string) string { return values[name] })
		})
	}
	return nil
}

// edgeValues binds edgeAdmin to cluster-admin on the edge, and returns the placeholders' values.
func (p *Platform) edgeValues(ctx context.Context) (map[string]string, error) {
	err := p.Edge.Client().Create(ctx, &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: edgeAdmin},
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "cluster-admin"},
		Subjects:   []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: edgeAdmin}},
	})
	if err != nil && !kerrors.IsAlreadyExists(err) {
		return nil, fmt.Errorf("cannot create admin credentials for the edge cluster: %w", err)
	}
	config, err := p.Edge.ConfigFor(edgeAdmin)
	if err != nil {
		return nil, err
	}
	b64 := base64.StdEncoding.EncodeToString
	return map[string]string{
		"${EDGE_ADDRESS}":     strings.TrimPrefix(config.Host, "https://"),
		"${EDGE_CA}":          b64(p.Edge.CA()),
		"${EDGE_CERTIFICATE}": b64(config.CertData),
		"${EDGE_KEY}":         b64(config.KeyData),
	}, nil
}

// replaced calls the given function on every string in value, and substitutes the result. It changes maps and slices in place.
func replaced(value any, with func(string) string) any {
	switch v := value.(type) {
	case string:
		return with(v)
	case map[string]any:
		for k := range v {
			v[k] = replaced(v[k], with)
		}
	case []any:
		for i := range v {
			v[i] = replaced(v[i], with)
		}
	}
	return value
}
