package cli

import (
	"context"
	"fmt"
	"net"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/podport"
)

var errStoreDown = fmt.Errorf("the object store is not running: see kubectl describe pods -n %s -l %s", names.SystemNamespace, names.ObjectStorePods)

// A storeTunnel connects to the built-in object store through the API server. Unlike the store's public URL, that works without a zone,
// and before DNS points to a recovered cluster.
type storeTunnel struct {
	config *rest.Config
	client dynamic.Interface
}

func (t storeTunnel) dial(ctx context.Context, _, _ string) (net.Conn, error) {
	running := metav1.ListOptions{LabelSelector: names.ObjectStorePods, FieldSelector: "status.phase=Running"}
	pods, err := t.client.Resource(corev1.SchemeGroupVersion.WithResource("pods")).Namespace(names.SystemNamespace).List(ctx, running)
	if err != nil {
		return nil, err
	}
	if len(pods.Items) == 0 {
		return nil, errStoreDown
	}
	conn, err := podport.Connect(t.config, names.SystemNamespace, pods.Items[0].GetName(), names.ObjectStorePort)
	if err != nil {
		return nil, fmt.Errorf("cannot forward a port to the object store: %w", err)
	}
	return conn, nil
}
