package v1alpha1

// A Selection is a part of a bundle. The zero value is all of it.
type Selection struct {
	// Component whose data is selected; devops selects the runtime with all services. Default: all components, or the runtime if path is
	// set.
	// +kubebuilder:validation:MaxLength=30
	// +optional
	Component string `json:"component,omitempty"`
	// Volume of that component that contains the path. Default: the component's only volume.
	// +kubebuilder:validation:MaxLength=253
	// +optional
	Volume string `json:"volume,omitempty"`
	// Path of one file or folder. In the runtime, it is absolute or relative to the home. In a component, it is relative to the volume's
	// root.
	// +kubebuilder:validation:MaxLength=4096
	// +optional
	Path string `json:"path,omitempty"`
}

// Encryption lists the only keys that can decrypt a bundle's data. The platform has none of them.
type Encryption struct {
	// Recipients are age public keys.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=2048
	// +kubebuilder:validation:items:Pattern=`^age1`
	Recipients []string `json:"recipients"`
	// LockedIdentity is the private key of a recipient, as an armored age file that is encrypted with a passphrase. It is stored with the
	// bundle.
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^-----BEGIN AGE ENCRYPTED FILE-----`
	// +optional
	LockedIdentity string `json:"lockedIdentity,omitempty"`
}
