// Package runtime has no code. Its directories make up provider-runtime, whose main package is cmd.
//
// These packages are controllers:
//
//   - Tenants and Contexts: home manages a tenant's namespace, and cluster manages a registered cluster.
//   - Environments, in the order of a deployment: placement grants quota, boundary creates the namespace, release deploys the charts,
//     and edge exposes the services.
//   - Operations: task runs the steps of a backup or restore in an environment, and update applies new versions.
//   - Users: access, accounttoken and revocation issue and revoke credentials.
//   - Reports: dailyreport, inventorymetrics and phasemetric.
//
// The other packages are libraries of those controllers:
//
//   - Quota: admission, minresources and usage.
//   - Charts and images: charts, oci, render, imageconfig and legacychart.
//   - Pods: stackpods, skipinit and trustbundle.
//   - Volumes: volumetracking, retainedvolumes and upgradebackup.
//   - Generated secrets: secretstore.
//   - Clusters: clusterclient and deletionblockers.
//   - The auth proxy: gateconfig and signingkey.
package runtime
