// Package v1alpha1 contains the API types of provider-backup, in the group backup.steading.dev.
//
// A tenant's owners create TenantExports, TenantRestores and BundleRequests in the tenant's namespace. An Origin is composed from an
// Environment's spec.from, a FinalExport before an Environment's data is deleted, and a BackupSchedule from a Tenant's spec.backup.
//
// +kubebuilder:object:generate=true
// +groupName=backup.steading.dev
package v1alpha1
