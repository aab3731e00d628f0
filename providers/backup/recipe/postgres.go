package recipe

import (
	"archive/tar"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
)

// scratchDatabase is the database that a restore connects to while it replaces all others. It is left behind if the restore is interrupted.
const scratchDatabase = "steading_restore"

// postgres is the recipe that dumps a whole PostgreSQL server. The dump contains INDEX with the names of the databases, roles.sql, and
// N.pgc in pg_dump's custom format for the database with index N.
type postgres struct {
	target Target
	// database names a database that Login could connect to.
	database string
	// chartUser is the role that the Helm chart configures. A restore changes neither its password nor that of the role that the recipe
	// logs in as.
	chartUser string
	failed    failures
}

// restoreOptions ensure that a dump loads on a server that could hold the original data. Parallel index builds are disabled, because they
// need a large /dev/shm. Commits do not wait for a synchronous replica, because replicas are stopped during the restore.
const restoreOptions = " -c max_parallel_maintenance_workers=0 -c synchronous_commit=local"

// The variables that may hold the password of the configured role, and that of the role postgres.
var (
	postgresPasswords      = []string{"POSTGRES_PASSWORD", "POSTGRESQL_PASSWORD", "PGPASSWORD"}
	postgresAdminPasswords = []string{"POSTGRES_POSTGRES_PASSWORD", "POSTGRESQL_POSTGRES_PASSWORD"}
)

func newPostgres(t Target) *postgres {
	chartUser := cmp.Or(t.setting("POSTGRES_USER", "POSTGRESQL_USERNAME", "PGUSER"), "postgres")
	user, password := chartUser, t.setting(postgresPasswords...)
	if admin := t.setting(postgresAdminPasswords...); admin != "" {
		user, password = "postgres", admin
	}
	host, port := t.address(t.getenv("PGPORT"))
	if len(t.Replicas) > 0 { // Let the client pick the primary, or each command could reach another server.
		t.Host = strings.Join(t.Replicas, ",")
		host, port = t.address(t.getenv("PGPORT"))
		t = t.with("PGTARGETSESSIONATTRS=read-write")
	}
	return &postgres{chartUser: chartUser, target: t.without("PGCLIENTENCODING", "PGHOSTADDR", "PGSERVICE").with(
		"PGHOST="+host, "PGPORT="+port, "PGUSER="+user, "PGPASSWORD="+password, "PGCONNECT_TIMEOUT=20", "LC_ALL=C",
		"PGAPPNAME="+applicationName,
		"PGOPTIONS=-c default_transaction_read_only=off -c statement_timeout=0 -c client_min_messages=error"+restoreOptions,
	)}
}

// in returns the target with PGDATABASE set to database. The name is not passed as an argument, because a name that contains = would be
// read as a connection string.
func (p *postgres) in(database string) Target { return p.target.with("PGDATABASE=" + database) }

func (p *postgres) sql(ctx context.Context, database, script string) ([]string, error) {
	return p.in(database).output(ctx, script, "psql", "--no-psqlrc", "--no-password", "--quiet", "--no-align", "--tuples-only",
		"--set=ON_ERROR_STOP=1", "--set=chart_user="+p.chartUser, "--set=scratch="+scratchDatabase)
}

var postgresNotReady = regexp.MustCompile(`Connection refused|timeout expired|timed out|No route|unreachable|translate host|closed the connection|too many clients`)

func (p *postgres) Login(ctx context.Context) error {
	var first error
	for _, p.database = range []string{"postgres", "template1", scratchDatabase} {
		switch answer, err := p.sql(ctx, p.database, "SHOW is_superuser"); {
		case err == nil && slices.Equal(answer, []string{"on"}):
			return nil
		case err == nil:
			return fmt.Errorf("role %q is not a superuser, so it cannot read all databases and roles", p.target.getenv("PGUSER"))
		case strings.Contains(err.Error(), "database system is"): // Also report damage: the server's recovery may never finish.
			return damagedError{fmt.Errorf("%w: %w", ErrNotReady, err)}
		case postgresNotReady.MatchString(err.Error()):
			return fmt.Errorf("%w: %w", ErrNotReady, err)
		case strings.Contains(err.Error(), "authentication failed"):
			return damagedError{p.target.wrongPassword(err, slices.Concat(postgresAdminPasswords, postgresPasswords)...)}
		default:
			first = cmp.Or(first, err)
		}
	}
	if strings.Contains(first.Error(), "FATAL:") && !strings.Contains(first.Error(), "pg_hba.conf") {
		return damagedError{first}
	}
	return first
}

// databases returns the names of the databases, except those that an interrupted DROP DATABASE has marked as invalid.
func (p *postgres) databases(ctx context.Context) ([]string, error) {
	names, err := p.sql(ctx, p.database, `SELECT translate(datname, E'\n', E'\r') FROM pg_catalog.pg_database
		WHERE datname <> 'template0' AND datconnlimit <> -2 ORDER BY datname`)
	for _, name := range names {
		if strings.Contains(name, "\r") {
			return nil, fmt.Errorf("database %q has a line break in its name: rename it", name)
		}
	}
	return names, err
}

func (p *postgres) Dump(ctx context.Context, w io.Writer) error {
	names, err := p.databases(ctx)
	if err != nil {
		return err
	}
	names = slices.DeleteFunc(names, func(name string) bool { return name == scratchDatabase })
	var roles strings.Builder
	if err := p.target.runClient(ctx, "", &roles, "pg_dumpall", "--no-password", "--roles-only", "--database="+p.database); err != nil {
		return err
	}
	archive := tar.NewWriter(w)
	if err := cmp.Or(writeText(archive, "INDEX", strings.Join(names, "\n")+"\n"), writeText(archive, "roles.sql", roles.String())); err != nil {
		return err
	}
	err = p.eachDump(ctx, names, func(i int, dump io.Reader) error {
		return writeSection(archive, fmt.Sprintf("%d.pgc", i), func(w io.Writer) error {
			_, err := io.Copy(w, dump)
			return err
		})
	})
	if err != nil {
		return err
	}
	return archive.Close()
}

// createScratch creates the scratch database if it does not exist. Its encoding is SQL_ASCII, which converts no text, so names keep their
// bytes regardless of the encoding of their database.
const createScratch = `
SELECT format('CREATE DATABASE %I TEMPLATE template0 ENCODING SQL_ASCII LC_COLLATE "C" LC_CTYPE "C" %s', :'scratch',
	CASE WHEN current_setting('server_version_num')::int >= 150000 THEN 'LOCALE_PROVIDER libc' END)
WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = :'scratch') \gexec
`

// emptyServer drops everything that can be dropped, and prints the remaining roles. OID 10 is the role that initdb created.
const emptyServer = `
UPDATE pg_database SET datistemplate = false WHERE datistemplate AND datname <> 'template0';
SELECT format('DROP DATABASE %I WITH (FORCE)', datname) FROM pg_database WHERE datname NOT IN ('template0', :'scratch') \gexec
SELECT 'REASSIGN OWNED BY ' || roles || ' TO CURRENT_USER', 'DROP OWNED BY ' || roles, 'DROP ROLE ' || roles FROM (
	SELECT string_agg(quote_ident(rolname), ', ') AS roles FROM pg_roles
	WHERE rolname !~ '^pg_' AND oid <> 10 AND rolname NOT IN (current_user, :'chart_user')) AS others \gexec
SELECT format('ALTER ROLE %I RESET ALL', rolname), format('ALTER ROLE %I CONNECTION LIMIT -1', rolname)
FROM pg_roles WHERE rolname !~ '^pg_' \gexec
SELECT quote_ident(rolname) FROM pg_roles WHERE rolname !~ '^pg_';
`

func (p *postgres) Restore(ctx context.Context, r io.Reader) error {
	dump := readSections(r)
	index, err := dump.text("INDEX")
	if err != nil {
		return err
	}
	roles, err := dump.text("roles.sql")
	if err != nil {
		return err
	}
	names := lines(index)
	if len(names) == 0 {
		return errors.New("the artifact holds no database")
	}
	if roles, err = p.withoutOldGrantors(ctx, roles); err != nil {
		return err
	}
	kept, err := p.empty(ctx)
	if err != nil {
		return damagedError{err}
	}
	script := strings.NewReader(keepingLogins(roles, kept))
	if _, err := p.failed.load(ctx, p.in(scratchDatabase), "the roles", script, "psql", "--no-psqlrc", "--no-password", "--quiet"); err != nil {
		return fmt.Errorf("the old databases were dropped, but the roles cannot be restored: %w", err)
	}
	return p.loadAll(ctx, names, dump)
}

// loadAll restores every database that can be restored, and then fails if any statement has failed. With the option errors: skip, it fails
// only if a database could not be loaded to its end.
func (p *postgres) loadAll(ctx context.Context, names []string, dump *sections) error {
	var loaded []string
	stop := p.keepLogShort(ctx)
	defer stop()
	for i, name := range names {
		err := dump.open(fmt.Sprintf("%d.pgc", i))
		if err == nil {
			err = p.load(ctx, name, dump)
		}
		switch {
		case err == nil:
			loaded = append(loaded, name)
		case exited(err):
			p.failed.add(fmt.Sprintf("database %q is missing or incomplete", name), err.Error())
		default:
			return fmt.Errorf("the old databases were dropped, %d of %d are restored, and %q failed: %w", len(loaded), len(names), name, err)
		}
	}
	stop()
	if p.failed.full { // The option errors: skip must not accept the rows that are missing.
		return p.failed.err()
	}
	if len(loaded) == 0 {
		return fmt.Errorf("the old databases were dropped, and none could be restored: %s", &p.failed)
	}
	_, err := p.sql(ctx, loaded[0], `DROP DATABASE :"scratch" WITH (FORCE)`)
	switch failed := p.failed.err(); {
	case failed == nil, len(loaded) == len(names) && p.target.Store.Options["errors"] == "skip":
		return err
	case len(loaded) == len(names):
		return fmt.Errorf(`%w; to accept such errors, set the store's option "errors: skip"`, failed)
	default:
		return failed
	}
}

// empty drops all databases except the scratch database, drops the roles that can be dropped, and returns the remaining roles.
func (p *postgres) empty(ctx context.Context) ([]string, error) {
	if _, err := p.sql(ctx, p.database, createScratch); err != nil {
		return nil, err
	}
	if err := p.unsubscribe(ctx); err != nil {
		return nil, fmt.Errorf("cannot drop the old subscriptions: %w", err)
	}
	kept, err := p.sql(ctx, scratchDatabase, emptyServer)
	if err != nil {
		return nil, fmt.Errorf("cannot drop the old databases and roles: %w", err)
	}
	return kept, nil
}

// load restores one database. It records failed statements, and returns an error only if pg_restore did not reach the end of the dump.
func (p *postgres) load(ctx context.Context, name string, dump io.Reader) error {
	failed, err := p.failed.load(ctx, p.target, fmt.Sprintf("database %q", name), dump,
		"pg_restore", "--no-password", "--create", "--no-tablespaces", "--dbname="+scratchDatabase)
	if exit, ok := errors.AsType[exitError](err); ok && failed && strings.Contains(exit.last, "errors ignored on restore: ") {
		return nil
	}
	return err
}

// keepLogShort requests a checkpoint after every 128 MiB of write-ahead log, until stop is called. By default, the log grows to 1 GiB
// during a load, and fills a volume that had room for the data.
func (p *postgres) keepLogShort(ctx context.Context) (stop func()) {
	const checkpoint = `SELECT 'CHECKPOINT' FROM pg_control_checkpoint() WHERE pg_wal_lsn_diff(pg_current_wal_lsn(), redo_lsn) > (1 << 27) \gexec`
	ctx, cancel := context.WithCancel(ctx)
	var watching sync.WaitGroup
	watching.Go(func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(time.Second):
				_, _ = p.sql(ctx, scratchDatabase, checkpoint) // Ignore errors: the load itself reports server failures.
			}
		}
	})
	return func() { cancel(); watching.Wait() }
}

// Note returns a description of the statements that failed and were skipped during the restore.
func (p *postgres) Note() string { return p.failed.String() }

// dropSubscriptions drops the subscriptions of the current database. It leaves their replication slots on the publishers, which may be
// unreachable.
const dropSubscriptions = `
SELECT format('ALTER SUBSCRIPTION %I DISABLE', subname), format('ALTER SUBSCRIPTION %I SET (slot_name = NONE)', subname),
	format('DROP SUBSCRIPTION %I', subname)
FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE datname = current_database() \gexec
`

// unsubscribe drops all subscriptions for logical replication, since a database with a subscription cannot be dropped.
func (p *postgres) unsubscribe(ctx context.Context) error {
	names, err := p.sql(ctx, scratchDatabase, "SELECT datname FROM pg_database WHERE oid IN (SELECT subdbid FROM pg_subscription)")
	if err != nil {
		return err
	}
	for _, name := range names {
		if _, err := p.sql(ctx, name, dropSubscriptions); err != nil {
			return err
		}
	}
	return nil
}

// locksOut matches the role attributes that could invalidate the credentials in the chart's Secret.
var locksOut = regexp.MustCompile(`\b(NOSUPERUSER|NOLOGIN|(PASSWORD|VALID UNTIL) '[^']*')`)

// keepingLogins edits pg_dumpall's script for the existing roles, whose quoted names are given. It removes their CREATE ROLE statements,
// and the attributes that match locksOut from their ALTER ROLE statements.
func keepingLogins(script string, quoted []string) string {
	for _, role := range quoted {
		if before, rest, found := strings.Cut(script, "\nCREATE ROLE "+role+";\nALTER ROLE "+role+" WITH "); found {
			attributes, after, _ := strings.Cut(rest, "\n")
			script = before + "\nALTER ROLE " + role + " WITH " + locksOut.ReplaceAllString(attributes, "") + "\n" + after
		}
	}
	return script
}

func (p *postgres) Check(ctx context.Context) error {
	names, err := p.databases(ctx)
	if err != nil {
		return err
	}
	if slices.Contains(names, scratchDatabase) {
		return errors.New("a restore was interrupted and left behind the database " + scratchDatabase + ": restore again")
	}
	const readTables = `SELECT format('SELECT FROM %s LIMIT 1', oid::regclass) FROM pg_class WHERE relkind = 'r' AND relpersistence <> 't' \gexec`
	for _, name := range names {
		if _, err := p.sql(ctx, name, readTables); err != nil {
			return fmt.Errorf("cannot read database %q: %w", name, err)
		}
	}
	return nil
}
