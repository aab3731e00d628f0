// Package render renders charts in child processes with memory and time limits. Templates are code that tenants supply, and must not be
// able to exhaust the provider's resources.
//
// The child process is the provider's own binary, without access to its environment variables, credentials, network or files. It reads an
// archive and values from a pipe and returns objects. The parent performs the chart's lookups with the deployer's permissions. YAML aliases
// are expanded in the child, which returns JSON of bounded size and depth.
package render
