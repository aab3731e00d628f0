package recipe

import (
	"context"
	"errors"
	"regexp"
	"strconv"
	"strings"
)

// errNoSpace indicates that a statement has failed because the server's volume is full.
var errNoSpace = errors.New("the server's volume is full")

// noSpace matches the messages with which PostgreSQL, MariaDB and MySQL report a full volume.
var noSpace = regexp.MustCompile(`No space left on device|Disk quota exceeded|could not extend file|ERROR (1021|1114)\b|(?i:errno:?|errcode:|got error) 28\b`)

// OutOfSpace reports whether a restore has failed because the server's volume is full.
func OutOfSpace(err error) bool {
	// Redis does not report why a snapshot has failed. After a failure in the background, it rejects writes with MISCONF.
	unsaved := errors.Is(err, errUnsaved) || refusedWith(err, "MISCONF")
	return unsaved || err != nil && (errors.Is(err, errNoSpace) || noSpace.MatchString(err.Error()))
}

// A Sizer is a recipe that can measure its server's data.
type Sizer interface {
	// Size returns the bytes that the databases occupy on the server's volume. After a restore they may occupy much less.
	Size(ctx context.Context) (int64, error)
}

func (p *postgres) Size(ctx context.Context) (int64, error) {
	return number(p.sql(ctx, p.database, "SELECT sum(pg_catalog.pg_database_size(oid)) FROM pg_catalog.pg_database"))
}

func (m mariaDB) Size(ctx context.Context) (int64, error) {
	return number(m.sql(ctx, "SELECT COALESCE(SUM(data_length + index_length), 0) FROM information_schema.tables"))
}

func number(rows []string, err error) (int64, error) {
	if err != nil {
		return 0, err
	}
	return strconv.ParseInt(strings.Join(rows, ""), 10, 64)
}
