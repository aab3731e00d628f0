// Package process manages a container's processes from inside the container.
//
// [Init] is an init process that reaps orphans and forwards signals. [Stop] runs before the container runtime signals the first process,
// and terminates the processes that this signal would not reach. [HasInit], [WantsInit] and [IsInit] classify a command line, for callers
// that decide whether a container gets an init process.
package process
