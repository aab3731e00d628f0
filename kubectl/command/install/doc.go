// Package install implements the install and uninstall commands, which set up the platform with a first tenant, and remove it. It is a
// front end for the Helm chart, not a separate installation method: it inspects the cluster, chooses the chart's values, and runs Helm to
// apply them. Each run plans from the values of the Helm release, the live backup settings, the object store's volume and the bucket.
//
// It reads Helm releases directly from their Secrets, and runs the helm binary only to change them.
package install
