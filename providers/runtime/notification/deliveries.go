package notification

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"

	"github.com/steading-dev/steading/providers/runtime/notification/journal"
	"github.com/steading-dev/steading/providers/runtime/notification/receiver"
)

const (
	// heartbeatInterval is the time between two heartbeats.
	heartbeatInterval = 5 * time.Minute
	// firstRetry and lastRetry are the initial and the maximum delay after a failed delivery.
	firstRetry = time.Minute
	lastRetry  = 15 * time.Minute
)

// An outbox is the journal of a tenant.
type outbox struct {
	*journal.Journal

	audience journal.Audience
}

// attempts holds the schedule of the deliveries to one receiver.
type attempts struct {
	// next is the earliest time of the next attempt.
	next time.Time
	// delay and err are set if the last attempt has failed.
	delay time.Duration
	err   error
}

// finish records the result of an attempt. After a failure, the delay doubles up to maxDelay.
func (a *attempts) finish(err error, maxDelay time.Duration, now time.Time) {
	if err == nil {
		*a = attempts{}
		return
	}
	a.err = err
	a.delay = min(max(2*a.delay, firstRetry), maxDelay)
	a.next = now.Add(max(a.delay, a.failure().RetryAfter))
}

// failure returns the details of the last attempt's error. They are zero if there is none.
func (a *attempts) failure() receiver.DeliveryError {
	if failure, ok := errors.AsType[*receiver.DeliveryError](a.err); ok {
		return *failure
	}
	return receiver.DeliveryError{}
}

// deliveries holds the schedules of a tenant's receivers. They are not stored, so a new leader retries immediately.
type deliveries struct {
	// messages is indexed by the ID of the receiver.
	messages  map[string]*attempts
	monitorID string
	heartbeat attempts
}

// run makes the deliveries that are due. It returns a description of each receiver whose last delivery has failed.
func (d *deliveries) run(ctx context.Context, to settings, box outbox, platformWorks func() bool, now time.Time) (failures []string) {
	d.keepOnly(to)
	d.sendMessages(ctx, to, box, now)
	for _, r := range to.receivers {
		switch err := d.messages[r.ID()].err; {
		case box.Suspended(r.ID()):
			failures = append(failures, r.name+" has not confirmed several copies of a message, so the next attempt waits for a new or solved problem")
		case err != nil:
			failures = append(failures, r.name+" has failed, because "+err.Error())
		case box.Unconfirmed(r.ID()): // The error is lost at a restart, and the next copy may be hours away.
			failures = append(failures, r.name+" has not confirmed the last message")
		}
	}
	// If no message can arrive, only the monitor can alert the team.
	silent := len(failures) == len(to.receivers) && (len(to.receivers) > 0 || len(to.faults) > 0)
	if to.monitor != nil && !silent && !now.Before(d.heartbeat.next) && platformWorks() {
		d.heartbeat.finish(to.monitor.Beat(ctx), heartbeatInterval, now)
		if d.heartbeat.err == nil {
			d.heartbeat.next = now.Add(heartbeatInterval)
		}
	}
	switch {
	case to.monitor != nil && silent:
		failures = append(failures, "no heartbeat is sent until a URL accepts messages")
	case d.heartbeat.err != nil:
		failures = append(failures, heartbeatName+" has failed, because "+d.heartbeat.err.Error())
	}
	return failures
}

// sendMessages sends the messages that are due, concurrently.
func (d *deliveries) sendMessages(ctx context.Context, to settings, box outbox, now time.Time) {
	var running sync.WaitGroup
	var attempted []string
	for _, r := range to.receivers {
		a := d.messages[r.ID()]
		if now.Before(a.next) {
			continue
		}
		if message := box.Due(box.audience, r.ID(), now); message != "" {
			attempted = append(attempted, r.ID())
			running.Go(func() { a.finish(r.Send(ctx, message), lastRetry, now) })
		}
	}
	running.Wait()
	for _, id := range attempted {
		if a := d.messages[id]; a.err == nil {
			box.Delivered(id, now)
		} else {
			box.Failed(id, a.failure().MayHaveArrived, now)
		}
	}
}

// keepOnly starts a schedule for each new URL, and removes those of the URLs that are gone.
func (d *deliveries) keepOnly(to settings) {
	current := map[string]*attempts{}
	for _, r := range to.receivers {
		current[r.ID()] = cmp.Or(d.messages[r.ID()], &attempts{})
	}
	d.messages = current
	var monitorID string
	if to.monitor != nil {
		monitorID = to.monitor.ID()
	}
	if monitorID != d.monitorID {
		d.monitorID, d.heartbeat = monitorID, attempts{}
	}
}

// untilNext returns the time until the next check, which is earlier than usual if a heartbeat becomes due.
func (d *deliveries) untilNext(now time.Time) time.Duration {
	if left := d.heartbeat.next.Sub(now); left > 0 {
		return min(left, interval)
	}
	return interval
}
