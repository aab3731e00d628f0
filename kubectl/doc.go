// Package kubectl implements the kubectl steading plugin. It assembles the commands of its subpackages, and converts their errors to
// messages and exit codes. Every command uses the caller's own kubeconfig and permissions.
//
// Each group of commands is a package, such as up, lifecycle, plan or status. An operation is a struct of options with a Run method and its
// own streams, so one operation can call another. Only flags.go and the files named *command.go import cobra, which test/imports enforces
// with a short list of exceptions.
//
// The commands, the web UI (ui) and the MCP tools (mcptools) share a client library, which imports neither cobra nor terminal:
//
//   - client loads the kubeconfig, finds claims by name, and implements power changes, deletion, backups and logs. It waits with Await for
//     objects that can be watched, and with Poll otherwise.
//   - trace reads a claim's status with its managed resources, and finds the cause of a failure.
//   - power implements the rules for stopping and starting, and gitops those for claims that Argo CD or Flux manages.
//   - containerexec opens exec streams and SSH connections to containers.
//   - credential supplies the tokens of a kubeconfig context that login has created.
//
// The gate's binary hosts the web UI and the MCP tools, so ui, mcptools and the packages that they import must not import a command
// package. For that reason the commands ui, usage and mcp are in ui/uicmd, usagereport/usagecmd and mcp.
//
// The commands also share these packages:
//
//   - terminal provides streams, tables, JSON output, exit codes and the progress meter. It escapes control characters.
//   - cmdline provides common flags and shell completion, and specflags provides the flags that describe an environment.
//   - project finds a directory's compose file or dev container, and decides which environment a command refers to.
//   - composecompat handles the commands and flags of docker compose that the plugin does not implement, using the table in
//     docs/reference/compose.md.
//   - applyenv implements dry runs, the report and the wait for commands that write a claim.
//   - traceprint prints the status that trace has read.
//
// The plugin bases its decisions on fields, and uses messages only for display. The exception is trace/legacy.go, which parses the
// messages of older platforms that do not have those fields.
package kubectl
