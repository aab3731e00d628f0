package bundle

import (
	"context"
	"errors"
	"fmt"

	"github.com/steading-dev/steading/apis/names"
)

// ErrSkip from an [Opener] says that a bundle is not for the caller.
var ErrSkip = errors.New("the bundle is somebody else's")

// An Opener opens a bundle by its ID.
type Opener func(id string) (*Bundle, error)

// Choose is the one rule for every restore that names no backup. It takes the environment's newest bundle that has all its files and
// no defect. If there is none, it takes the newest with a broken database. It never takes a safety copy, or a bundle that lacks data.
//
// PassedOver has a sentence for each newer bundle. The error has the reason BundleNotFound if no bundle will do. Any other refusal,
// such as that of a signature, ends the search: an older bundle must not hide a wrong key or a forgery.
func Choose(ctx context.Context, s Source, tenant, environment string, open Opener) (_ *Bundle, passedOver []string, _ error) {
	files, err := ListFiles(ctx, s, tenant)
	if err != nil {
		return nil, nil, err
	}
	var broken *Bundle
	var newerThanBroken int
	for _, id := range files.Of(environment) {
		export, _, _ := names.BundleOf(id)
		switch b, err := files.Open(id, open); {
		case errors.Is(err, ErrSkip), ReasonOf(err) == AnotherTenant, err == nil && b.IsSafetyCopy():
		case Lost(err):
			passedOver = append(passedOver, fmt.Sprintf("backup %s is passed over, since %v", export, err))
		case err != nil:
			return nil, passedOver, err
		case b.Defect() == nil:
			return b, passedOver, nil
		default:
			if broken == nil && !b.Defect().Partial {
				broken, newerThanBroken = b, len(passedOver)
			}
			passedOver = append(passedOver, fmt.Sprintf("backup %s is passed over, since it has no %s (%s)", export, b.Defect().Name, b.Defect().Reason))
		}
	}
	if broken != nil {
		return broken, passedOver[:newerThanBroken], nil
	}
	return nil, passedOver, refuse(BundleNotFound, "environment %s has no good backup", environment)
}
