// Package v1alpha1 has the kinds of provider-backup, group backup.steading.dev.
//
// A tenant's owners write TenantExports, TenantRestores and BundleRequests in the tenant's namespace. An Origin is composed from an
// Environment's spec.from, a FinalExport before its data is deleted, and a BackupSchedule from a Tenant's spec.backup.
//
// +kubebuilder:object:generate=true
// +groupName=backup.steading.dev
package v1alpha1
