package api

import (
	"io"
	"sync/atomic"
)

const (
	// maxHeld is the size of a [Budget] in bytes. It is enough for the longest possible lists of four servers, while one of those lists is
	// read again.
	maxHeld = 96 << 20
	// perItem is the memory of a job or runner beyond its own text, with the maximum number of [Labels].
	perItem = 704
)

// A Budget limits the memory that the lists from one tenant's servers take together. Tenants control their servers, but share the
// provider's memory.
type Budget struct{ used atomic.Int64 }

// An Account tracks the memory of lists against a [Budget], from when the lists are read until the Account is closed.
type Account struct {
	budget *Budget
	held   int64
}

// Open returns a new account that charges the budget.
func (b *Budget) Open() *Account { return &Account{budget: b} }

// Close returns the account's memory to the budget. It does nothing on a nil account.
func (a *Account) Close() {
	if a != nil {
		a.backTo(0)
	}
}

// backTo resets the account to an earlier balance, after a list is discarded.
func (a *Account) backTo(held int64) {
	a.budget.used.Add(held - a.held)
	a.held = held
}

func (a *Account) take(n int) error {
	a.held += int64(n)
	if a.budget.used.Add(int64(n)) > maxHeld {
		return failed(ErrUnavailable, "the job and runner lists of the tenant's pools need more than %d MiB of memory in the provider: check which pool's server returns very long lists", maxHeld>>20)
	}
	return nil
}

// counted is a reader that charges each byte to an account.
type counted struct {
	*Account
	from io.Reader
}

func (c counted) Read(p []byte) (int, error) {
	n, err := c.from.Read(p)
	if full := c.take(n); full != nil {
		return 0, full
	}
	return n, err
}
