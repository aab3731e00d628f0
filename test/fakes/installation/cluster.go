// Package installation is a fake cluster on which kubectl steading install, uninstall and bundles can run hundreds of times.
//
// Its API server keeps objects in memory, with real server-side apply. Its Helm renders the real chart, and runs the real hook. Its backups
// are real bundles, which provider-backup's catalog reads. It simulates the controllers of tenants, volumes and the object store, and runs
// no environments.
package installation

import (
	"cmp"
	"fmt"
	"net/http/httptest"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/test/fakes/s3memory"
)

// A Key identifies an object. Resource is the plural name with its API group, such as tenants.steading.dev.
type Key struct{ Resource, Namespace, Name string }

// A Cluster has one node, an ingress controller, and a StorageClass that cannot expand volumes.
type Cluster struct {
	t *testing.T
	// clock advances with each new object and each backup. Clusters share it, so that their names, UIDs and times differ.
	clock    *clocktesting.FakeClock
	api      *httptest.Server
	storeURL string

	mu      sync.Mutex
	objects map[Key]*unstructured.Unstructured
	version int
	// disks holds the content of the PersistentVolumes by name.
	disks        map[string]*s3memory.Bucket
	interruption *Interruption
}

// An Interruption stops a command at one of its writes, or at one of the phases of Helm.
type Interruption struct {
	// After is the number of writes and phases that still succeed.
	After int
	// Killed leaves Helm's revision pending. Otherwise Helm marks the revision as failed.
	Killed bool
	// Cancel cancels the command's context.
	Cancel func()
}

// New starts a cluster without Steading.
func New(t *testing.T, clock *clocktesting.FakeClock) *Cluster {
	t.Helper()
	c := &Cluster{t: t, clock: clock, objects: map[Key]*unstructured.Unstructured{}, disks: map[string]*s3memory.Bucket{}}
	c.api = httptest.NewServer(c)
	t.Cleanup(c.api.Close)
	c.storeURL = c.serveStore()
	c.Put(Key{namespaces, "", metav1.NamespaceDefault}, "{}")
	c.Put(Key{"nodes", "", "node"}, "status: {allocatable: {cpu: 4, memory: 8Gi}}")
	c.Put(Key{"ingressclasses.networking.k8s.io", "", "traefik"}, "spec: {controller: traefik.io/ingress-controller}")
	c.Put(Key{"storageclasses.storage.k8s.io", "", storageClass}, "metadata: {annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}")
	return c
}

// Config returns the operator's connection to the API server.
func (c *Cluster) Config() *rest.Config { return c.configOf(operator) }

func (c *Cluster) configOf(agent string) *rest.Config {
	return &rest.Config{Host: c.api.URL, UserAgent: agent, QPS: -1, ContentConfig: rest.ContentConfig{ContentType: "application/json"}}
}

// Interrupt sets or, with nil, removes the interruption of the operator's command.
func (c *Cluster) Interrupt(i *Interruption) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.interruption = i
}

// interrupted counts a write or a phase, and returns the interruption if the command has to stop.
func (c *Cluster) interrupted() *Interruption {
	c.mu.Lock()
	defer c.mu.Unlock()
	i := c.interruption
	if i == nil {
		return nil
	}
	i.After--
	if i.After >= 0 {
		return nil
	}
	i.Cancel()
	return i
}

// Get returns a copy of an object, or nil.
func (c *Cluster) Get(k Key) *unstructured.Unstructured {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.objects[k].DeepCopy()
}

// Put creates an object from YAML, unless it exists.
func (c *Cluster) Put(k Key, text string) { c.change(func() { c.ensure(k, text) }) }

// Delete deletes an object.
func (c *Cluster) Delete(k Key) { c.change(func() { c.delete(k) }) }

// change makes a change, and runs the controllers.
func (c *Cluster) change(do func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	do()
	c.reconcile()
}

func (c *Cluster) ensure(k Key, text string) *unstructured.Unstructured {
	if c.objects[k] == nil {
		o := &unstructured.Unstructured{}
		c.must(yaml.Unmarshal([]byte(text), &o.Object))
		c.store(k, o)
	}
	return c.objects[k]
}

func (c *Cluster) store(k Key, o *unstructured.Unstructured) {
	if has := c.objects[k]; has != nil {
		o.SetUID(has.GetUID())
		o.SetCreationTimestamp(has.GetCreationTimestamp())
	} else {
		c.clock.Step(time.Second)
		o.SetUID(types.UID(fmt.Sprintf("%08x-0000-4000-8000-000000000000", c.clock.Now().Unix())))
		o.SetCreationTimestamp(metav1.NewTime(c.clock.Now()))
	}
	c.version++
	o.SetResourceVersion(strconv.Itoa(c.version))
	o.SetNamespace(k.Namespace)
	o.SetName(k.Name)
	// Clients omit the type of core objects, and only a recovery kit depends on it.
	o.SetAPIVersion(cmp.Or(o.GetAPIVersion(), "v1"))
	o.SetKind(cmp.Or(o.GetKind(), map[string]string{secrets: "Secret", configMaps: "ConfigMap"}[k.Resource], "Object"))
	c.objects[k] = o
}

// keysOf returns the keys of a resource's objects, ordered by name.
func (c *Cluster) keysOf(resource string) (all []Key) {
	for k := range c.objects {
		if k.Resource == resource {
			all = append(all, k)
		}
	}
	slices.SortFunc(all, func(a, b Key) int { return cmp.Compare(a.Namespace+"/"+a.Name, b.Namespace+"/"+b.Name) })
	return all
}

// must may be called from a handler's goroutine, so it does not stop the test.
func (c *Cluster) must(err error) {
	if err != nil {
		c.t.Error(err)
	}
}

func text(o *unstructured.Unstructured, path ...string) string {
	if o == nil {
		return ""
	}
	value, _, _ := unstructured.NestedString(o.Object, path...)
	return value
}

func (c *Cluster) set(o *unstructured.Unstructured, value any, path ...string) {
	c.must(unstructured.SetNestedField(o.Object, value, path...))
}
