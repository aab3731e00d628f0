package clone

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
)

func TestAShortRestoreReportsNoSteps(t *testing.T) {
	began := time.Now()
	before := &v1alpha1.Progress{
		Task: "task", Attempts: 1, Message: restoring, StartedAt: &metav1.Time{Time: began}, Stores: []v1alpha1.StoreProgress{{State: v1alpha1.StoreCopying}},
	}
	const step = "restoring volume devops/home: 1Ki"
	for name, tc := range map[string]struct {
		after   time.Duration
		edit    func(*v1alpha1.Progress)
		message string
		written bool
	}{
		"a step":           {time.Second, func(*v1alpha1.Progress) {}, restoring, false},
		"a restored store": {time.Second, func(p *v1alpha1.Progress) { p.Stores[0].State = v1alpha1.StoreCopied }, restoring, true},
		"a second attempt": {time.Second, func(p *v1alpha1.Progress) { p.Attempts = 2 }, step, true},
		"a long restore":   {quietPeriod, func(*v1alpha1.Progress) {}, step, true},
	} {
		p := before.DeepCopy()
		p.Message, p.PausedSeconds, p.Stores[0].DataSize = step, 1, 1024
		tc.edit(p)
		if quiet := limitProgress(before, p, began.Add(tc.after)); (quiet > 0) != (tc.message == restoring) {
			t.Errorf("%s: the rest of the quiet period is %s", name, quiet)
		}
		if written := p.Stores[0].DataSize > 0; p.Message != tc.message || written != tc.written {
			t.Errorf("%s: the status is %+v", name, p)
		}
	}
}
