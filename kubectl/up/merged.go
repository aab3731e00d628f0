package up

import (
	"io/fs"
	"os"

	"github.com/steading-dev/steading/kubectl/terminal"
)

// sayStreamsAreMerged notes that the services' standard output and standard error are merged, for an up that prints their output. Docker
// compose up keeps them separate. The difference is visible only if the command's own streams have different destinations, so only then is
// the note printed.
func sayStreamsAreMerged(s terminal.Streams) {
	out, errs := fileOf(s.Out), fileOf(s.Err)
	if out != nil && errs != nil && !os.SameFile(out, errs) && (!terminal.Is(s.Out) || !terminal.Is(s.Err)) { // Windows has two handles for one console.
		terminal.Say(s.Err, "Note: the services' standard error goes to standard output, since Kubernetes keeps both in one log. The command run keeps them apart.")
	}
}

// fileOf returns the FileInfo of a stream, or nil if the stream is not an open file.
func fileOf(stream any) fs.FileInfo {
	file, isFile := stream.(*os.File)
	if !isFile {
		return nil
	}
	info, _ := file.Stat() // It is nil after an error.
	return info
}
