// Package class applies one of the operator's classes to pods and volumes. It makes no API calls.
//
// An environment's class is enforced in two steps. Steading applies the class to everything that it deploys, with [Pod] and [Volume]. The
// admission policy refuse-leaving-classes then rejects objects that do not conform to the class, based on the annotations that [Mark] puts
// on the namespace.
package class

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Overhead returns the resources that each pod counts toward the quota in addition to its containers. It is zero for nil.
func Overhead(c *v1alpha1.GrantedClass) steading.Resources {
	if c == nil {
		return steading.Resources{}
	}
	none := &resource.Quantity{}
	return steading.Resources{CPU: cmp.Or(c.OverheadCPU, none).DeepCopy(), Memory: cmp.Or(c.OverheadMemory, none).DeepCopy()}
}

// Digest identifies a class by its name and its settings. It is empty for nil.
func Digest(c *v1alpha1.GrantedClass) string {
	if c == nil {
		return ""
	}
	raw, err := json.Marshal(v1alpha1.GrantedClass{Name: c.Name, ClassSettings: c.ClassSettings})
	if err != nil {
		raw = []byte(err.Error()) // Not reached: a class holds only strings and numbers, which always encode.
	}
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:16])
}
