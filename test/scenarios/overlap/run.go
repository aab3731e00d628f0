package overlap

import (
	"context"
	"crypto/rand"
	"strconv"
	"strings"
	"testing"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/timeout"
)

const (
	// pace is the time between two polls, and therefore between two records.
	pace = 700 * time.Millisecond
	// writeTimeout keeps a frozen application from delaying the script. A write that times out is not acknowledged, and is no failure.
	writeTimeout = time.Second
	// quietWriteTimeout applies when the application is expected to respond. Such a write is repeated until it succeeds.
	quietWriteTimeout = 15 * time.Second
)

// A run executes one script. It uses a single goroutine, so the history has the exact order of all requests and responses.
type run struct {
	environment
	log       *runLog
	stack     stack
	history   *history
	transfers *transfers
	clones    *clones
	// record is the last number that was used for a record.
	record int
	// renamed is the deletion of the environment by the step rename, or nil.
	renamed *deletion
}

// Run executes a script in a new tenant, checks the result, and deletes the environment.
func (p Platform) Run(t *testing.T, script Script) {
	t.Helper()
	r := p.newRun(t)
	var started Script
	defer func() {
		r.log.printCounts()
		if t.Failed() {
			t.Logf("claim %s/%s: %s", r.tenant, r.claim.Name, harness.Describe(r.claim))
			t.Logf("To replay this run, save these lines in a file, and pass its absolute path with -script:\n%s", started)
		}
	}()
	r.create()
	for i, step := range script {
		started = script[:i+1]
		r.log.printf("step %d: %s", i+1, step)
		switch effective := r.execute(step); {
		case !effective:
			r.log.count("operations skipped without a target")
		case step.isOperation():
			r.log.count("operations")
		}
		if r.renamed == nil {
			r.poll()
		}
	}
	source := r.finish()
	for _, d := range append(r.clones.deleted, source) {
		d.wantNothingLeft()
	}
	r.wantQuotaReturned()
}

// finish deletes the environment once it is quiet, unless the script has already deleted it.
func (r *run) finish() deletion {
	if r.renamed != nil {
		return *r.renamed
	}
	r.pollUntil(r.quiet)
	r.pollUntil(r.clones.verified)
	return r.delete()
}

func (p Platform) newRun(t *testing.T) *run {
	tenant := "overlap" + strings.ToLower(rand.Text()[:4]) // The backups of an earlier run stay in the bucket.
	e := environment{Platform: p, t: t, tenant: tenant, claim: harness.Environment(tenant, "shop")}
	h, log := newHistory(), newRunLog(t)
	return &run{
		environment: e, log: log, history: h,
		stack:     stack{state: steading.StateRunning, version: 1, journalVersion: 1},
		transfers: &transfers{environment: e, history: h, log: log},
		clones:    &clones{source: e, history: h, log: log},
	}
}

func (r *run) create() {
	r.log.printf("creating %s/%s", r.tenant, r.claim.Name)
	r.suite.NewTenant(r.t, r.tenant, steading.TenantSpec{})
	spec, err := r.stack.spec(r.image)
	must(r.t, err)
	r.claim.Spec = spec
	r.suite.Create(r.t, r.claim)
	r.suite.WaitFor(r.t, r.claim, "ready", harness.Ready)
	r.admitClient()
	harness.Eventually(r.t, "the application accepts data", func(context.Context) error {
		if _, err := r.post("/ballast", timeout.Call); err != nil {
			return err
		}
		return r.write(quietWriteTimeout)
	})
}

// poll reloads the claim, tries to write a record, and follows the transfers and clones.
func (r *run) poll() {
	time.Sleep(pace)
	harness.Get(r.t, r.suite, r.claim)
	r.log.status("claim", r.describe())
	if r.ready() && r.stack.state == steading.StateRunning && r.stack.crashing != "" {
		r.t.Fatalf("the claim is Ready, although service %s of its current spec cannot start", r.stack.crashing)
	}
	_ = r.write(writeTimeout) // Most operations interrupt the application.
	r.transfers.poll()
	r.clones.poll()
}

// write returns an error if the next record is not acknowledged. It fails the test if the response shows wrong data or a wrong version.
func (r *run) write(limit time.Duration) error {
	r.record++
	report, err := r.post(recordPath(r.record), limit)
	if err != nil {
		return err
	}
	err = r.history.acknowledge(r.record, report)
	if err != nil && r.transfers.mayHaveLeftPartialData() && (r.paused() || !r.ready()) {
		return err // The pods resume after an interrupted restore. That is a failure only if the claim reports no problem.
	}
	must(r.t, err)
	r.log.count("records acknowledged")
	if err := r.stack.matches(report); err != nil && r.ready() && r.stack.state == steading.StateRunning {
		r.t.Fatalf("the claim is Ready for its current generation, but %v", err)
	}
	return nil
}

func recordPath(record int) string { return "/records/" + strconv.Itoa(record) }

// pollUntil polls until the condition returns nil. Each queued transfer and clone extends the timeout.
func (r *run) pollUntil(condition func() error) {
	limit := timeout.Condition * time.Duration(1+len(r.transfers.unfinished)+len(r.clones.queue))
	for began := time.Now(); ; r.poll() {
		err := condition()
		if err == nil {
			return
		}
		r.log.status("waiting", err.Error())
		if time.Since(began) > limit {
			r.t.Fatalf("timed out after %s: %v", limit, err)
		}
	}
}
