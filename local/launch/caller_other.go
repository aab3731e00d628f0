//go:build !linux

package launch

import "errors"

func runAsCaller([]string) error { return errors.New("only Linux runs containers by itself") }
