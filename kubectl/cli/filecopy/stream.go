package filecopy

import (
	"bytes"
	"cmp"
	"context"
	"fmt"

	"golang.org/x/sync/errgroup"

	"github.com/steading-dev/steading/agent/filestream"
)

// stream copies the small files in one stream, and returns the groups of items that remain to be copied.
func (c *copying) stream(ctx context.Context, groups [][]item) ([][]item, error) {
	var (
		small []item
		rest  [][]item
	)
	for _, similar := range groups {
		if it := similar[0]; len(similar) == 1 && it.depth > 0 && it.info.Mode().IsRegular() && it.info.Size() <= filestream.MaxSize && c.names.isSafe(it) {
			small = append(small, it)
		} else {
			rest = append(rest, similar)
		}
	}
	remote, subsystem, transfer := c.To, filestream.UploadSubsystem, c.upload
	if _, downloads := c.From.(Remote); downloads {
		remote, subsystem, transfer = c.From, filestream.DownloadSubsystem, c.download
	}
	r, _ := remote.(Remote)
	if len(small) == 0 || r.OpenStream == nil {
		return groups, nil
	}
	s, err := r.OpenStream(subsystem)
	if err != nil {
		return groups, nil // The server offers only SFTP, or SFTP reports the lost connection.
	}
	defer s.Close() //nolint:errcheck // The transfer has ended.
	copied := make([]bool, len(small))
	if err := cmp.Or(transfer(ctx, s, small, copied), ctx.Err()); err != nil {
		return nil, fmt.Errorf("cannot copy to %s: %w", c.Destination, err)
	}
	for i, it := range small {
		if copied[i] {
			c.names.note(it)
		} else {
			rest = append(rest, []item{it})
		}
	}
	return rest, nil
}

func (c *copying) upload(ctx context.Context, s filestream.Stream, items []item, copied []bool) error {
	var sent []int
	stored, err := filestream.Upload(s, func(send func(filestream.File) bool) {
		for i := 0; i < len(items) && ctx.Err() == nil; i++ {
			it := items[i]
			content, ok := filestream.ReadFile(it.from)
			if !ok {
				continue
			}
			if !send(filestream.File{Path: it.to, Mode: c.From.permissions(it.from, it.info), ModTime: it.info.ModTime(), Content: content}) {
				return
			}
			sent = append(sent, i)
			c.progress.Files.Add(1)
			c.progress.Bytes.Add(it.info.Size())
		}
	})
	for k, ok := range stored {
		copied[sent[k]] = ok
		if !ok {
			c.progress.Files.Add(-1)
			c.progress.Bytes.Add(-items[sent[k]].info.Size())
		}
	}
	return err
}

func (c *copying) download(ctx context.Context, s filestream.Stream, items []item, copied []bool) error {
	paths := make([]string, len(items))
	for i, it := range items {
		paths[i] = it.from
	}
	var writers errgroup.Group
	writers.SetLimit(maxConcurrentFiles)
	err := filestream.Download(s, paths, func(i int, content []byte) error {
		writers.Go(func() error {
			it := items[i]
			copied[i] = c.place(it, func(name string) error { return c.file(ctx, bytes.NewReader(content), name, it) }) == nil
			if copied[i] {
				c.progress.Files.Add(1)
			}
			return nil
		})
		return ctx.Err()
	})
	return cmp.Or(writers.Wait(), err)
}
