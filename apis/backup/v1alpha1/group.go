package v1alpha1

import (
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/scheme"
)

// Group is the API group of provider-backup.
const Group = "backup.steading.dev"

var (
	// GroupVersion of provider-backup's kinds.
	GroupVersion = schema.GroupVersion{Group: Group, Version: "v1alpha1"}

	// SchemeBuilder collects provider-backup's kinds.
	SchemeBuilder = &scheme.Builder{GroupVersion: GroupVersion}

	// AddToScheme adds provider-backup's kinds to a scheme.
	AddToScheme = SchemeBuilder.AddToScheme
)

// Kinds of provider-backup.
const (
	TenantExportKind          = "TenantExport"
	TenantRestoreKind         = "TenantRestore"
	OriginKind                = "Origin"
	FinalExportKind           = "FinalExport"
	BundleRequestKind         = "BundleRequest"
	BackupScheduleKind        = "BackupSchedule"
	ProviderConfigKind        = "ProviderConfig"
	ClusterProviderConfigKind = "ClusterProviderConfig"
	ProviderConfigUsageKind   = "ProviderConfigUsage"
)
