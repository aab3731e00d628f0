// Package imagename parses image names. It is separate from package engine to keep its regular expressions out of the shim, which would
// compile them twice at each start of a workload.
package imagename

import (
	"fmt"

	"github.com/distribution/reference"

	"github.com/steading-dev/steading/providers/engine"
)

// Parse validates and normalizes an image name: redis becomes docker.io/library/redis:latest.
func Parse(name string) (reference.Named, error) {
	named, err := reference.ParseDockerRef(name)
	if err != nil {
		return nil, fmt.Errorf("%w: %q is not a valid image name: %w", engine.ErrInvalid, name, err)
	}
	return named, nil
}

// Check returns an error unless names contains at least one name, and all are valid image names.
func Check(names []string) error {
	if len(names) == 0 {
		return fmt.Errorf("%w: the image needs a name", engine.ErrInvalid)
	}
	for _, name := range names {
		if _, err := Parse(name); err != nil {
			return err
		}
	}
	return nil
}

// Login returns the first login that matches an image, or the zero Login.
func Login(image reference.Named, logins engine.Logins) engine.Login {
	if all := logins.For(reference.Domain(image), reference.Path(image)); len(all) > 0 {
		return all[0]
	}
	return engine.Login{}
}
