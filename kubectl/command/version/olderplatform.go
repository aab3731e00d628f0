package version

import (
	"context"
	"errors"
	"fmt"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/internal/client"
)

// explainTimeout limits the request that only improves an error message.
const explainTimeout = 3 * time.Second

// ExplainOlderPlatform returns an error with both versions if the platform is older than the plugin, and err may mean that the platform
// does not have a kind, a field or a value. It returns any other error unchanged, without a request.
func ExplainOlderPlatform(ctx context.Context, c *client.Client, err error) error {
	if _, isRelease := compare(c.PluginVersion, c.PluginVersion); !isRelease || !mayBeUnsupported(err) {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, explainTimeout)
	defer cancel()
	about, failure := readAbout(ctx, c)
	if failure != nil {
		return err
	}
	if order, known := compare(about["version"], c.PluginVersion); !known || order >= 0 {
		return err
	}
	return fmt.Errorf("the platform has version %s, which is older than this plugin's %s: ask an operator to upgrade the platform, or install the plugin version %[1]s. "+
		"The platform's response was: %[3]s", about["version"], c.PluginVersion, err.Error())
}

func mayBeUnsupported(err error) bool {
	status, ok := errors.AsType[*kerrors.StatusError](err)
	isUnknownKind := ok && kerrors.IsNotFound(err) && (status.Status().Details == nil || status.Status().Details.Name == "")
	return isUnknownKind || kerrors.IsBadRequest(err) || kerrors.IsInvalid(err)
}
