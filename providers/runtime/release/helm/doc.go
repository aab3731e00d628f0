// Package helm installs, upgrades, rolls back and uninstalls one Helm release. The caller decides which operation to run.
//
// [Connect] returns a [Client] for a release, and [ReadHistory] returns the release's records without unpacking them. The caller must run
// one operation at a time. If a crash interrupts an operation, the next operation repairs the release (repair.go).
//
// Charts are untrusted. Helm acts as steading-deployer, which has permissions in only one namespace, and rendered objects are checked and
// labeled before they are applied (prepare.go, review.go, stamp.go). Their pod templates are then adapted to the cluster (adapt.go). Helm
// runs the hooks (hooks.go), but this package waits for them (kubeclient.go, hookwait.go).
//
// No operation deletes a volume that may contain data (keep.go). Helm reads only the records that the provider has signed
// (signature.go, adopt.go), and a panic fails only its own operation (panics.go).
package helm
