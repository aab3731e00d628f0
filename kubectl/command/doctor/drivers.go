package doctor

import (
	"context"
	"errors"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/internal/client"
)

const ebsDriver = "ebs.csi.aws.com"

// migrated maps the former in-tree provisioners of Kubernetes to the CSI drivers that now serve their StorageClasses.
var migrated = map[string]string{
	"kubernetes.io/aws-ebs":        ebsDriver,
	"kubernetes.io/azure-disk":     "disk.csi.azure.com",
	"kubernetes.io/azure-file":     "file.csi.azure.com",
	"kubernetes.io/cinder":         "cinder.csi.openstack.org",
	"kubernetes.io/gce-pd":         "pd.csi.storage.gke.io",
	"kubernetes.io/vsphere-volume": "csi.vsphere.vmware.com",
}

var csiNodes = client.NewRef("storage.k8s.io", "v1", "csinodes")

type csiNode struct {
	Spec struct {
		Drivers []struct {
			Name        string `json:"name"`
			Allocatable struct {
				Count int `json:"count"`
			} `json:"allocatable"`
		} `json:"drivers"`
	} `json:"spec"`
}

// csiDrivers is the set of the installed CSI drivers' names. Nil means that the drivers could not be listed.
type csiDrivers map[string]bool

// csiDrivers returns the installed CSI drivers. It reads CSINodes as well as CSIDrivers, because a driver need not have a CSIDriver object.
func (c cluster) csiDrivers(ctx context.Context) csiDrivers {
	declared, err1 := client.List[metav1.PartialObjectMetadata](ctx, c.Caller, client.NewRef("storage.k8s.io", "v1", "csidrivers"))
	nodes, err2 := client.List[csiNode](ctx, c.Caller, csiNodes)
	if errors.Join(err1, err2) != nil {
		return nil
	}
	all := csiDrivers{}
	for _, d := range declared {
		all[d.Name] = true
	}
	for _, n := range nodes {
		for _, d := range n.Spec.Drivers {
			all[d.Name] = true
		}
	}
	return all
}

// missingFor returns the cause and the remedy if a StorageClass needs a CSI driver that is not installed, and otherwise "". Provisioners
// that do not use CSI, such as that of k3s, are not registered in the API and cannot be checked.
func (installed csiDrivers) missingFor(s storageClass) string {
	driver := migrated[s.Provisioner]
	if strings.Contains("."+s.Provisioner+".", ".csi.") {
		driver = s.Provisioner
	}
	if driver == "" || installed == nil || installed[driver] {
		return ""
	}
	remedy := "install that driver"
	if driver == ebsDriver {
		remedy = "install the EKS add-on aws-ebs-csi-driver with its IAM role, as docs/operate/clusters.md describes"
	}
	return fmt.Sprintf("%s cannot create volumes without the CSI driver %s: %s", s.Name, driver, remedy)
}
