package v1alpha1

// A Selection selects a part of a backup bundle. The zero value selects the whole bundle.
type Selection struct {
	// Component names the component whose data is selected. The value devops selects the runtime and all services. Default: all components,
	// or the runtime if path is set.
	// +kubebuilder:validation:MaxLength=30
	// +optional
	Component string `json:"component,omitempty"`
	// Volume names the volume of the selected component that contains path. Default: the component's only volume.
	// +kubebuilder:validation:MaxLength=253
	// +optional
	Volume string `json:"volume,omitempty"`
	// Path selects one file or folder. In the runtime, it is absolute or relative to the home. In a component, it is relative to the
	// volume's root.
	// +kubebuilder:validation:MaxLength=4096
	// +optional
	Path string `json:"path,omitempty"`
}

// Encryption lists the only keys that can decrypt a backup bundle's data. The platform does not hold any of the private keys.
type Encryption struct {
	// Recipients are age public keys.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=2048
	// +kubebuilder:validation:items:Pattern=`^age1`
	Recipients []string `json:"recipients"`
	// LockedIdentity is the private key of one of the recipients, as an armored age file that is encrypted with a passphrase. It is stored
	// with the backup.
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^-----BEGIN AGE ENCRYPTED FILE-----`
	// +optional
	LockedIdentity string `json:"lockedIdentity,omitempty"`
}
