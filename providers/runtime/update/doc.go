// Package update is the controller of Updaters. It collects the builds that the registries offer and the progress of exports and restores,
// and calls package decide for the next step.
//
// The Updater's status lists the versions that should run. The composition function substitutes them for the versions in the Environment's
// spec, so admission, Releases and machines see an ordinary change. The function then reports the outcome in the Updater's spec. The backup
// before an update and the restore after a failed update are an ordinary TenantExport and TenantRestore.
package update
