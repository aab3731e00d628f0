// Package process looks after a container's processes from inside it.
//
// [Init] is a first process that reaps orphans and passes signals on. [Stop] runs before the container runtime signals the first
// process, and ends those that the signal would never reach. [WantsInit] and [IsInit] judge a command line, for those who decide
// whether a container gets an init.
package process
