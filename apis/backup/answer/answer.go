// Package answer defines provider-backup's response to a BundleRequest. It is separate from the API types, so that kubectl steading can
// import it without Crossplane's runtime.
package answer

import (
	"io/fs"
	"time"
)

// MaxFiles is the maximum number of files in a listing.
const MaxFiles = 5000

// An Answer contains either a file listing or a download.
type Answer struct {
	// Export and AsOf identify the bundle that was read, and the point in time of its data.
	Export string    `json:"export"`
	AsOf   time.Time `json:"asOf"`
	// Files are sorted by path. More counts those beyond [MaxFiles].
	Files    []File    `json:"files,omitempty"`
	More     int       `json:"more,omitempty"`
	Download *Download `json:"download,omitempty"`
}

// A File is a file, folder or link in a bundle.
type File struct {
	// Path of the file, in the form that a restore accepts.
	Path     string      `json:"path"`
	Mode     fs.FileMode `json:"mode"`
	Size     int64       `json:"size"`
	Modified time.Time   `json:"modified"`
	// Target of a link.
	Target string `json:"target,omitempty"`
}

// A Download is a bundle as one file in the bucket.
type Download struct {
	// URLs all point to the same file, with one URL for each endpoint of the server.
	URLs []string `json:"urls"`
	// CABundle contains the PEM certificates that verify the server. If it is empty, the public certificate authorities are used.
	CABundle string `json:"caBundle,omitempty"`
	Size     int64  `json:"size"`
	SHA256   string `json:"sha256"`
	// SecretsWithheld is true if the file omits the Secrets that the claim references, because the requester may only copy the environment.
	SecretsWithheld bool `json:"secretsWithheld,omitempty"`
}
