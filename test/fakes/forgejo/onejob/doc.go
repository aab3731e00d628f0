// Package onejob is a fake of the one-job command of Forgejo's runner, for use with the fake Forgejo. It declares itself, takes one task,
// executes the task's payload, and reports the result.
//
// The payload is YAML, and all fields are optional:
//
//	sleep: 200ms
//	log: [first line, second line]
//	dial: ["127.0.0.1:8080"] # logs whether each is open or closed
//	touch: /tmp/published # creates the file after the sleep, as a later step would
//	result: success
//
// The result is success, failure, crash (the runner exits without reporting), hang (the task never ends, and the runner keeps reporting) or
// silent (the task never ends, and the runner does not report).
//
// It reproduces the real runner's behaviors that a pool must handle. It declares itself before it fetches. Its first report on a task comes
// one interval, about a second, after the fetch, and until then the runner appears idle. A deleted runner is not notified, and continues
// its steps. The exit code shows whether a task was run, and not whether it succeeded.
package onejob
