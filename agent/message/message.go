// Package message defines the parts of the agent's error messages that the plugin matches in a command's output. Do not change them: an
// environment keeps the agent of an earlier release until its next stop, and earlier plugins match the same text.
package message

const (
	// UnknownUser precedes the name of a user that the image does not define.
	UnknownUser = "does not know user"
	// CannotBecomeUser precedes the name of a user that the agent has no permission to switch to.
	CannotBecomeUser = "cannot become user"
	// NoSuchCommand is part of the error for a subcommand that the agent does not have.
	NoSuchCommand = "no such command"
)
