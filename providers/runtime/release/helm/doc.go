// Package helm installs, upgrades, rolls back and uninstalls one Helm release. The caller decides which of these is due.
//
// [Connect] returns a [Client] for a release, and [ReadHistory] returns the release's records without unpacking them. The caller must
// run one operation at a time. The next operation repairs one that a crash interrupted (repair.go).
//
// Charts are untrusted. Helm acts as steading-deployer, which is bound in one namespace, and rendered objects are checked and labelled
// before they are applied (prepare.go, review.go, stamp.go). Helm runs the hooks (hooks.go), but this package waits for them
// (kubeclient.go, hookwait.go).
package helm
