package networkcheck

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/steading-dev/steading/apis/names"
)

func TestCheckPassesOnlyIfTheProxyRespondsAndThePolicyBlocks(t *testing.T) {
	var packets atomic.Int64
	cases := map[string]struct {
		// reaches reports whether a port responds at a time after the start.
		reaches func(checkPort bool, at time.Duration) bool
		want    error
	}{
		"enforced":                 {reaches: func(checkPort bool, _ time.Duration) bool { return !checkPort }},
		"the proxy starts later":   {reaches: func(checkPort bool, at time.Duration) bool { return !checkPort && at > time.Minute }},
		"the policy applies later": {reaches: func(checkPort bool, at time.Duration) bool { return !checkPort || at < 5*time.Second }},
		"not enforced":             {reaches: func(bool, time.Duration) bool { return true }, want: ErrNotEnforced},
		"no proxy":                 {reaches: func(bool, time.Duration) bool { return false }, want: context.DeadlineExceeded},
		"not enforced, and every second packet to the check port is lost": {want: ErrNotEnforced, reaches: func(checkPort bool, _ time.Duration) bool {
			return !checkPort || packets.Add(1)%2 == 0
		}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
				defer cancel()
				start := time.Now()
				err := check(ctx, func(port int) bool { return tc.reaches(port == names.EgressCheckPort, time.Since(start)) })
				if !errors.Is(err, tc.want) {
					t.Errorf("got %v, want %v", err, tc.want)
				}
			})
		})
	}
}
