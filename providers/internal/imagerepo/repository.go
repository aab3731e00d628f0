// Package imagerepo returns the repository of an image in the form that allowedImages uses.
package imagerepo

import (
	_ "crypto/sha256" // The package "reference" accepts a digest only if its hash function is linked into the binary.
	"strings"

	"github.com/distribution/reference"
)

// Of returns an image's fully qualified repository, such as docker.io/library/node for node:22. It returns an invalid name as it is.
func Of(image string) (repository string, valid bool) {
	parse := reference.ParseAnyReference
	if strings.HasPrefix(image, "index.docker.io/") {
		parse = reference.Parse // allowedImages distinguishes this old name of Docker Hub from docker.io.
	}
	ref, _ := parse(image)
	if named, ok := ref.(reference.Named); ok {
		return named.Name(), true
	}
	return image, false
}
