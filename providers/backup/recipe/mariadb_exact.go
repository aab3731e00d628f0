package recipe

import (
	"context"
	"fmt"
	"strings"
	"time"
)

// exactTimeout limits the search for values that a dump would round, because the search may read whole tables.
const exactTimeout = time.Minute

// tableName is an SQL expression for the quoted name of a row's table in information_schema.
const tableName = "CONCAT('`', REPLACE(table_schema, '`', '``'), '`.`', REPLACE(table_name, '`', '``'), '`')"

// userTables selects the rows of information_schema that belong to the dumped databases.
const userTables = "CAST(table_schema AS BINARY) NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')"

// MayDump returns [ErrInexact] if a dump would lose data. The dump tools omit the history of system-versioned tables, and they read rows as
// text, in which the server rounds a FLOAT to six digits.
func (m mariaDB) MayDump(ctx context.Context) error {
	versioned, err := m.texts(ctx, tableName, "information_schema.tables WHERE table_type = 'SYSTEM VERSIONED' AND "+userTables)
	if err != nil {
		return err
	}
	if len(versioned) > 0 {
		return fmt.Errorf("%w: it would omit the history of table %s", ErrInexact, versioned[0])
	}
	searches, err := m.floatSearches(ctx)
	if err != nil || len(searches) == 0 {
		return err
	}
	limited, cancel := context.WithTimeout(ctx, exactTimeout)
	defer cancel()
	for _, s := range searches {
		switch rounded, err := m.sql(limited, s.query); {
		case ctx.Err() != nil:
			return context.Cause(ctx)
		case err != nil: // The table is large or locked, or the server is too old for the query.
			return fmt.Errorf("%w: it may round the FLOAT values of table %s", ErrInexact, s.table)
		case len(rounded) > 0:
			return fmt.Errorf("%w: it would round FLOAT values of table %s to six digits", ErrInexact, s.table)
		}
	}
	return nil
}

// A floatSearch is a query that returns a row if a dump would round a value of a table.
type floatSearch struct{ table, query string }

func (m mariaDB) floatSearches(ctx context.Context) ([]floatSearch, error) {
	// A name cannot contain a zero byte. Views and generated columns have no values in a dump.
	columns, err := m.texts(ctx, "CONCAT("+tableName+", CHAR(0), '`', REPLACE(column_name, '`', '``'), '`')",
		"information_schema.columns WHERE data_type = 'float' AND extra NOT IN ('VIRTUAL GENERATED', 'STORED GENERATED') AND "+userTables)
	if err != nil || len(columns) == 0 {
		return nil, err
	}
	tables, err := m.texts(ctx, tableName, "information_schema.tables WHERE table_type = 'BASE TABLE' AND "+userTables)
	differs := map[string][]string{}
	for _, text := range columns {
		table, column, _ := strings.Cut(text, "\x00")
		differs[table] = append(differs[table], "CAST(CAST("+column+" AS CHAR) AS FLOAT) <> "+column)
	}
	var searches []floatSearch
	for _, table := range tables {
		if conditions := differs[table]; len(conditions) > 0 {
			searches = append(searches, floatSearch{table, "SELECT 1 FROM " + table + " WHERE " + strings.Join(conditions, " OR ") + " LIMIT 1"})
		}
	}
	return searches, err
}
