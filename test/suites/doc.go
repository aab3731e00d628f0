// Package suites runs the tests of packages, and skips those that passed on this machine with the same inputs.
//
// Go's test cache cannot do that. It compares the times of files, which are new in each clone, and it sees neither what TestMain
// reads nor what child processes read and build. So each suite runs in a copy of the working tree that is its own, and the kernel
// (inotify) reports every file there that any process opens: the compiler, a shell, kubectl or the test itself. Nobody keeps a
// list of inputs, and an edit during a run changes neither the run nor its record.
//
// The record of a pass holds a hash of each [input]. contributing/testing.md says what counts and what does not.
package suites
