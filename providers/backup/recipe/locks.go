package recipe

import (
	"context"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// applicationName identifies the recipe's sessions on a PostgreSQL server.
const applicationName = "steading-backup"

// AwaitedLock queries the server, because pg_dump's option --lock-wait-timeout applies only to tables, and not to views or sequences.
func (p *postgres) AwaitedLock(ctx context.Context) (string, error) {
	rows, err := p.sql(ctx, p.database, `SELECT coalesce(relation, 0), datname FROM pg_catalog.pg_locks JOIN pg_catalog.pg_stat_activity USING (pid)
		WHERE NOT granted AND application_name = current_setting('application_name') ORDER BY pid LIMIT 1`)
	if err != nil || len(rows) == 0 {
		return "", err
	}
	id, database, _ := strings.Cut(rows[0], "|")
	if relation, err := strconv.ParseUint(id, 10, 32); err == nil && relation > 0 {
		if name, err := p.sql(ctx, database, fmt.Sprintf("SELECT %d::oid::regclass", relation)); err == nil && len(name) == 1 {
			return fmt.Sprintf("%s in database %q", name[0], database), nil
		}
	}
	return fmt.Sprintf("an object in database %q", database), nil
}

var lastName = regexp.MustCompile("(" + quotedName + ")[^`]*$")

// AwaitedLock queries the server, because not all versions of the dump tools can set lock_wait_timeout. It identifies the dump's session by
// its user and its IP address.
func (m mariaDB) AwaitedLock(ctx context.Context) (string, error) {
	statements, err := m.texts(ctx, "CONCAT(' ', COALESCE(dump.info, ''))", `information_schema.processlist dump JOIN information_schema.processlist own
		ON own.id = CONNECTION_ID() AND dump.user = own.user AND SUBSTRING_INDEX(dump.host, ':', 1) = SUBSTRING_INDEX(own.host, ':', 1)
		WHERE dump.state LIKE 'Waiting for % lock' OR dump.state = 'Waiting for table flush'`)
	if err != nil || len(statements) == 0 {
		return "", err
	}
	if match := lastName.FindStringSubmatch(statements[0]); match != nil {
		return match[1], nil
	}
	return "a table", nil
}
