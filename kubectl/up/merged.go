package up

import (
	"io/fs"
	"os"

	"github.com/steading-dev/steading/kubectl/terminal"
)

// sayStreamsAreMerged is for an up that prints the services' output. Docker compose up keeps their two streams apart, which is visible
// only if the command's own streams go to different places.
func sayStreamsAreMerged(s terminal.Streams) {
	out, errs := fileOf(s.Out), fileOf(s.Err)
	if out != nil && errs != nil && !os.SameFile(out, errs) && (!terminal.Is(s.Out) || !terminal.Is(s.Err)) { // Windows has two handles for one console.
		terminal.Say(s.Err, "Note: the services' standard error goes to standard output, since Kubernetes keeps both in one log. The command run keeps them apart.")
	}
}

// fileOf returns nil for a stream that is not an open file.
func fileOf(stream any) fs.FileInfo {
	file, isFile := stream.(*os.File)
	if !isFile {
		return nil
	}
	info, _ := file.Stat() // It is nil after an error.
	return info
}
