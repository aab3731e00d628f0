//go:build !linux

package launch

import "errors"

func runAsCaller([]string) error {
	return errors.New("running containers without docker requires Linux")
}
