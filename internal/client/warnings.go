package client

import (
	"context"
	"sync"
)

type warningsKey struct{}

// WithWarnings returns a context in which report is called once for each distinct warning. The client warns after a write that git will
// undo, and in [Client.WarnOfExpiry].
func WithWarnings(ctx context.Context, report func(message string)) context.Context {
	var reported sync.Map
	return context.WithValue(ctx, warningsKey{}, func(message string) {
		if _, repeated := reported.LoadOrStore(message, true); !repeated {
			report(message)
		}
	})
}

// warn passes a message to the function of [WithWarnings]. It ignores an empty message.
func warn(ctx context.Context, message string) {
	if report, ok := ctx.Value(warningsKey{}).(func(string)); ok && message != "" {
		report(message)
	}
}
