// Package kubectl implements the kubectl steading plugin. It assembles the commands of its subpackages, and converts their errors to
// messages and exit codes. Every command uses the caller's own kubeconfig and permissions.
//
// Each group of commands is a package in the directory command, such as up, lifecycle, plan or status. An operation is a struct of options
// with a Run method and its own streams, so one operation can call another. Only flags.go and the files named *command.go import cobra,
// which test/imports enforces with a short list of exceptions. Package composecompat handles the commands and flags of docker compose that
// the plugin does not implement, using the table in docs/reference/compose.md.
//
// Package project finds a directory's compose file or dev container, and decides which environment a command refers to. Its subpackages
// translate those files, build their images and sync their directories.
//
// The directory cli has the code that the commands share:
//
//   - terminal provides streams, tables, JSON output, exit codes and the progress meter. It escapes control characters.
//   - cmdline provides common flags and shell completion, and specflags provides the flags that describe an environment.
//   - envfile detects env files with unusual line endings or encodings.
//   - filename has the rules for file names on Windows and on case-insensitive disks.
//   - applyenv implements dry runs, the report and the wait for commands that write a claim.
//   - traceprint prints a claim's status.
//   - filecopy copies files to and from containers, and sshconfig writes OpenSSH's configuration.
//
// Code that also runs in the login service is elsewhere: the client library in internal/client, the web UI in gate/webui, and the MCP tools
// in gate/mcp/tools.
//
// The plugin bases its decisions on fields wherever they exist. It examines the text of a message only for errors of Kubernetes and of
// container runtimes that have no such field.
package kubectl
