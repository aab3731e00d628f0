package bundle

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/clockskew"
)

// ErrSkip is returned by an [Opener] to skip a backup bundle that the caller may not access.
var ErrSkip = errors.New("the bundle has a different owner")

// An Opener opens a bundle by its ID.
type Opener func(id string) (*Bundle, error)

// Choose selects the bundle for every restore that does not name a backup. It returns the environment's newest bundle that has all its
// files and no defect. If there is none, it returns the newest bundle with a broken database. It never selects a safety copy, or a bundle
// with missing data. A bundle that is dated after now is selected only if no other bundle is good, because its data may be of any age. A
// zero now disables that rule.
//
// passedOver contains a sentence for each newer bundle that was skipped. The error has the reason BundleNotFound if no bundle qualifies.
// Any other rejection, such as a bad signature, stops the search, so that an older bundle does not hide a wrong key or a forgery.
func Choose(ctx context.Context, s Source, tenant, environment string, now time.Time, open Opener) (_ *Bundle, passedOver []string, _ error) {
	files, err := ListFiles(ctx, s, tenant)
	if err != nil {
		return nil, nil, err
	}
	var broken, misdated *Bundle
	var newerThanBroken, newerThanMisdated int
	for _, id := range files.Of(environment) {
		export, _, _ := names.BundleOf(id)
		switch b, err := files.Open(id, open); {
		case errors.Is(err, ErrSkip), ReasonOf(err) == AnotherTenant, err == nil && b.IsSafetyCopy():
		case Lost(err):
			passedOver = append(passedOver, fmt.Sprintf("backup %s was skipped, since %v", export, err))
		case err != nil:
			return nil, passedOver, err
		case b.Defect() == nil && !now.IsZero() && clockskew.InFuture(b.CreatedAt, now):
			if misdated == nil {
				misdated, newerThanMisdated = b, len(passedOver)
			}
			passedOver = append(passedOver, fmt.Sprintf("backup %s was skipped, since it is dated in the future", export))
		case b.Defect() == nil:
			return b, passedOver, nil
		default:
			if broken == nil && !b.Defect().Partial {
				broken, newerThanBroken = b, len(passedOver)
			}
			passedOver = append(passedOver, fmt.Sprintf("backup %s was skipped, since it has no %s (%s)", export, b.Defect().Name, b.Defect().Reason))
		}
	}
	if misdated != nil {
		return misdated, passedOver[:newerThanMisdated], nil
	}
	if broken != nil {
		return broken, passedOver[:newerThanBroken], nil
	}
	return nil, passedOver, refuse(BundleNotFound, "environment %s has no good backup", environment)
}
