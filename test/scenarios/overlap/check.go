package overlap

import (
	"errors"
	"fmt"
	"regexp"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/scenarios/overlap/recorder"
)

// check waits for a quiet point, and verifies the claim, the data and each new backup. If the claim reports an interrupted restore, check
// restores the safety copy, as the claim's message advises.
func (r *run) check() {
	r.pollUntil(r.quiet)
	if r.restoreInterrupted() {
		r.log.count("interrupted restores reported")
		r.transfers.restore(r.transfers.namedSafetyCopy())
		r.pollUntil(r.quiet)
	}
	r.pollUntil(r.clones.verified)
	r.pollUntil(r.usageMatches)
	r.log.count("quiet points")
}

// quiet returns an error until all operations have ended, and the claim reports their true result. It requests a clone of each new backup.
func (r *run) quiet() error {
	for _, saved := range r.transfers.good {
		if !saved.cloned {
			r.clones.add(saved)
		}
	}
	if len(r.transfers.unfinished) > 0 {
		return errors.New(r.transfers.unfinished[0].object.GetName() + " has not ended")
	}
	if err := r.resumed(); err != nil {
		return err
	}
	switch {
	case !r.observed():
		return errors.New("the status describes an earlier generation")
	case r.restoreInterrupted():
		return r.reportsInterruption()
	case r.stack.state == steading.StateStopped:
		return r.reportsStop()
	case r.stack.crashing != "":
		return r.reportsRollback()
	case !r.ready():
		return errors.New("the claim is not Ready")
	default:
		return r.write(quietWriteTimeout)
	}
}

func (r *run) reportsInterruption() error {
	if r.transfers.namedSafetyCopy() == nil {
		return errors.New("the claim does not name the safety copy of an interrupted restore")
	}
	if r.ready() {
		return errors.New("the claim is Ready after an interrupted restore")
	}
	return nil
}

func (r *run) reportsStop() error {
	if pods := r.pods(); len(pods) > 0 {
		return fmt.Errorf("pod %s runs in a stopped environment", pods[0].Name)
	}
	if r.claim.Status.Power != steading.PowerStopped || !r.ready() && r.stack.crashing == "" {
		return errors.New("the claim is not stopped and Ready")
	}
	return nil
}

// reportsRollback expects that the claim names the crashing service and its exit code, and that an earlier version accepts records.
func (r *run) reportsRollback() error {
	cause := regexp.MustCompile(fmt.Sprintf("service %s.* code %d", r.stack.crashing, recorder.CrashExitCode))
	if r.claim.Status.Rollback == nil || !cause.MatchString(r.claim.Status.Message) {
		return fmt.Errorf("the claim does not report a rollback with the cause %q", cause)
	}
	return r.write(quietWriteTimeout)
}
