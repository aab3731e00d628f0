package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
)

// pageSizes lists the page sizes to try, starting with the servers' default maximum. The smaller sizes are used when a page exceeds the
// response size limit. Each size is a multiple of the next.
var pageSizes = []int{50, 10, 1}

const (
	// maxPages limits the requests for one list.
	maxPages = 100
	// maxStale is the number of consecutive duplicate runners that indicates that the server repeats its pages. Some duplicates are normal,
	// because the order shifts while the list is read, but it does not shift by three pages.
	maxStale = 150
)

// Runners lists the scope's runners, without duplicates and in no order. The instance scope includes all others. The list may be
// incomplete: see the package comment. It also skips oversized entries, and stops after a hundred pages.
//
// It reads until a page is empty. A short page may only reflect the server's page limit, and the reported total is not trusted.
func (c *Client) Runners(ctx context.Context, a *Account) ([]Runner, error) {
	var (
		all       []Runner
		seen      = map[int64]bool{}
		at, fresh int // The current offset, and the offset after the last new runner.
		step      int // An index into pageSizes.
	)
	for range maxPages {
		size := pageSizes[step]
		page, err := c.page(ctx, at/size+1, size, a)
		switch {
		case errors.Is(err, errTooLong) && size > 1:
			step++
			continue
		case err != nil && !errors.Is(err, errTooLong):
			return nil, c.wrap("list the runners", c.explain(ctx, err))
		case err == nil && len(page) == 0:
			return all, nil
		}
		at += size
		step = slices.IndexFunc(pageSizes, func(size int) bool { return at%size == 0 })
		for _, r := range page {
			if !seen[r.ID] {
				seen[r.ID] = true
				all = append(all, r)
				fresh = at
			}
		}
		if at-fresh >= maxStale {
			return nil, c.wrap("list the runners", failed(ErrNotForgejo, "the server returns the same page of results repeatedly: check any proxy in front of the server"))
		}
	}
	return all, nil
}

// page reads the nth page of runners, counted from 1.
func (c *Client) page(ctx context.Context, n, size int, a *Account) ([]Runner, error) {
	var page []Runner
	before := a.held
	path := fmt.Sprintf("%s?page=%d&limit=%d", c.scope.runners(), n, size)
	err := c.do(ctx, call{operation: OperationRunners, method: http.MethodGet, path: path, want: http.StatusOK, account: a, decode: func(body []byte) (err error) {
		page, err = c.forge.decodeRunners(body, a)
		return err
	}})
	if err != nil {
		a.backTo(before)
		return nil, err
	}
	return page, nil
}
