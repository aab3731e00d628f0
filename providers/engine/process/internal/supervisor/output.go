package supervisor

import (
	"bytes"
	"os"
	"sync"
	"time"

	"github.com/steading-dev/steading/providers/engine/process/internal/logfile"
)

// drainTimeout is how long to wait, after a process has exited, for a slow reader or for children that hold its output open.
const drainTimeout = 2 * time.Second

// output copies the main process's output to the workload's log. It also copies the output to the systemd journal, but drops what the
// journal is too slow to accept.
type output struct {
	log                 *logfile.Writer
	journal             chan []byte
	logging, journaling sync.WaitGroup
}

func newOutput(dir string, main *child) *output {
	o := &output{log: &logfile.Writer{Dir: dir}, journal: make(chan []byte, 32)}
	o.journaling.Go(func() {
		for text := range o.journal {
			_, _ = os.Stdout.Write(text)
		}
	})
	o.collect(logfile.Stdout, main.stdout)
	if !main.terminal {
		o.collect(logfile.Stderr, main.stderr)
	}
	return o
}

func (o *output) collect(stream logfile.Stream, r *os.File) {
	o.logging.Go(func() {
		for buffer := make([]byte, 16<<10); ; {
			n, err := r.Read(buffer)
			if err != nil {
				return
			}
			_ = o.log.Append(stream, time.Now(), buffer[:n]) // On a full disk, output is lost but the workload continues.
			select {
			case o.journal <- bytes.Clone(buffer[:n]):
			default:
			}
		}
	})
}

// drain returns once the log contains all output of a workload that has exited.
func (o *output) drain() {
	o.logging.Wait()
	close(o.journal)
	atMost(drainTimeout, o.journaling.Wait)
}
