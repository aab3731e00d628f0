package notification

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/textfile"
	"github.com/steading-dev/steading/providers/runtime/notification/journal"
	"github.com/steading-dev/steading/providers/runtime/notification/receiver"
)

// heartbeatName is how a message refers to the heartbeat's URL.
const heartbeatName = "the URL of the key " + names.HeartbeatKey

// settings is the content of the Secret that spec.notifications names.
type settings struct {
	secret    string
	receivers []destination
	// monitor is nil if there is no heartbeat.
	monitor *receiver.Monitor
	// faults describes what is wrong with the Secret, without quoting it.
	faults []string
}

// A destination is a receiver with the name by which a message refers to it.
type destination struct {
	receiver.Receiver

	name string
	// urlID is the ID of the whole URL, which may list further recipients.
	urlID string
}

func readSettings(ctx context.Context, api client.Reader, name string) (settings, error) {
	secret := &corev1.Secret{}
	err := api.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: name}, secret)
	if kerrors.IsNotFound(err) {
		return settings{secret: name, faults: []string{"it does not exist in the namespace " + names.SystemNamespace}}, nil
	}
	if err != nil {
		return settings{}, errors.Wrapf(err, "cannot read Secret %s", name)
	}
	return parseSettings(name, secret.Data), nil
}

// parseSettings ignores empty lines, comments and repeated URLs.
func parseSettings(name string, data map[string][]byte) settings {
	s := settings{secret: name}
	for i, line := range strings.Split(decode(data[names.NotificationURLsKey]), "\n") {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		where := fmt.Sprintf("line %d of the key %s", i+1, names.NotificationURLsKey)
		if r, err := receiver.Parse(line); err != nil {
			s.faults = append(s.faults, fmt.Sprintf("%s is invalid, because %v", where, err))
		} else {
			s.add(r, "the URL in "+where)
		}
	}
	if url := strings.TrimSpace(decode(data[names.HeartbeatKey])); url != "" {
		if m, err := receiver.ParseMonitor(url); err != nil {
			s.faults = append(s.faults, fmt.Sprintf("the key %s is invalid, because %v", names.HeartbeatKey, err))
		} else {
			s.monitor = &m
		}
	}
	switch unknown := unknownKeys(data); {
	case len(s.receivers) > 0, len(s.faults) > 0:
	case len(unknown) > 0: // A misspelled key would turn off the messages without a warning.
		s.faults = append(s.faults, fmt.Sprintf("it has no URL in the key %s, and its key %s is not used", names.NotificationURLsKey, unknown[0]))
	case s.monitor == nil:
		s.faults = append(s.faults, "it has no URL in the key "+names.NotificationURLsKey+" or "+names.HeartbeatKey)
	}
	return s
}

// decode honours a byte order mark, which a file that was saved on Windows may have.
func decode(value []byte) string {
	text, err := textfile.Decode(value)
	if err != nil { // The undecoded value is reported as an invalid URL.
		return string(value)
	}
	return string(text)
}

// add adds the recipients of a URL.
func (s *settings) add(r receiver.Receiver, name string) {
	recipients := r.Split()
	for i, recipient := range recipients {
		d := destination{Receiver: recipient, name: name, urlID: r.ID()}
		if len(recipients) > 1 {
			d.name = fmt.Sprintf("recipient %d of %s", i+1, name)
		}
		if !slices.ContainsFunc(s.receivers, func(known destination) bool { return known.ID() == d.ID() }) {
			s.receivers = append(s.receivers, d)
		}
	}
}

func unknownKeys(data map[string][]byte) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(data)), func(key string) bool { return key == names.NotificationURLsKey || key == names.HeartbeatKey })
}

func (s *settings) ids() (all []journal.Receiver) {
	for _, r := range s.receivers {
		all = append(all, journal.Receiver{ID: r.ID(), URLID: r.urlID})
	}
	return all
}
