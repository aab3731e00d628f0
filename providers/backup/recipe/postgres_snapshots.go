package recipe

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"sync"
)

// maxAtOnce is the number of databases that are dumped concurrently. Each needs a connection and a process.
const maxAtOnce = 8

// eachDump calls use with the dump of each database, in order. The pg_dump processes start early and block on their pipes. pg_dump writes
// its first byte once it has its snapshot and locks, so the backup's point in time is fixed once the last process has written a byte.
func (p *postgres) eachDump(ctx context.Context, names []string, use func(i int, dump io.Reader) error) error {
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	defer running.Wait()
	defer cancel()
	var dumps []*bufio.Reader
	for i, name := range names {
		for len(dumps) < min(i+maxAtOnce, len(names)) {
			database := names[len(dumps)]
			out, in := io.Pipe()
			context.AfterFunc(ctx, func() { _ = out.Close() })
			running.Go(func() {
				in.CloseWithError(p.in(database).runClient(ctx, "", in,
					"pg_dump", "--no-password", "--format=custom", "--compress=0", "--create", "--no-tablespaces"))
			})
			dumps = append(dumps, bufio.NewReader(out))
			if _, err := dumps[len(dumps)-1].Peek(1); err != nil {
				return fmt.Errorf("cannot dump database %q: %w", database, err)
			}
		}
		if len(dumps) == len(names) && p.target.Fixed != nil {
			p.target.Fixed()
		}
		if err := use(i, dumps[i]); err != nil {
			return fmt.Errorf("cannot dump database %q: %w", name, err)
		}
	}
	return nil
}
