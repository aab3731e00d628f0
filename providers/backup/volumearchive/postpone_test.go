package volumearchive

import (
	"bytes"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/test/harness/slow"
)

func TestLivePassesCopyAHugeFileAtMostOnce(t *testing.T) {
	slow.Test(t)
	dir := tempDir(t)
	copies := func(p *Packer, mode Mode) int {
		t.Helper()
		var archive bytes.Buffer
		_, err := p.Pass(t.Context(), &archive, mode)
		check(t, err)
		return archive.Len() / hugeFile
	}
	sh(t, dir, "head -c 17M /dev/urandom >db")
	p, ahead := NewPacker(dir, nil), NewPacker(dir, nil)
	ahead.KeepBusyFiles()
	if copies(ahead, Live) != 1 {
		t.Error("a copy ahead of the pause must have the busy file")
	}
	touched := time.Now()
	sh(t, dir, "touch db")
	time.Sleep(liveGrain + grain)
	first := copies(p, Live)
	if first != 0 && time.Since(touched) < busyPeriod {
		t.Error("the file was copied although it has just changed")
	}
	if p.AwaitPostponed(t.Context()); first+copies(p, Live) != 1 {
		t.Error("the file was not copied after it had stopped changing")
	}
	sh(t, dir, "touch db")
	time.Sleep(liveGrain + grain)
	if copies(p, Live) != 0 || copies(p, Frozen) != 1 {
		t.Error("a file that has changed again must be left to the pause")
	}
}

func TestTheWaitForAHugeFileCountsFromItsLastChange(t *testing.T) {
	for name, tc := range map[string]struct {
		ages []time.Duration
		want time.Duration
	}{
		"almost settled":    {[]time.Duration{4 * time.Second}, time.Second},
		"the newest of two": {[]time.Duration{time.Second, 4 * time.Second}, 4 * time.Second},
		"in the future":     {[]time.Duration{-3 * time.Second}, busyPeriod},
	} {
		synctest.Test(t, func(t *testing.T) {
			p, began := &Packer{}, time.Now()
			for _, age := range tc.ages {
				p.postpone(&unix.Stat_t{Ctim: unix.NsecToTimespec(began.Add(-age).UnixNano())})
			}
			if !p.AwaitPostponed(t.Context()) || time.Since(began) != tc.want+grain {
				t.Errorf("%s: waited %s, want %s", name, time.Since(began), tc.want+grain)
			}
		})
	}
}
