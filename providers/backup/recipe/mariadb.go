package recipe

import (
	"archive/tar"
	"cmp"
	"context"
	"encoding/hex"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
)

// mariaDB is the recipe that dumps a whole MariaDB server. The dump has two sections: users.sql with the accounts, roles and grants, and
// databases.sql, which is read in one transaction.
type mariaDB struct {
	target     Target
	connection []string
	// program is the client binary, and accounts is the table of users.
	program, accounts string
	// kept lists the users that the image and the chart log in with. A restore does not change their passwords.
	kept   []string
	failed *failures
}

// mariaDBPasswords lists the variables that may hold the root password.
var mariaDBPasswords = []string{"MARIADB_ROOT_PASSWORD", "MYSQL_ROOT_PASSWORD", "MYSQL_PWD"}

func newMariaDB(t Target) mariaDB {
	host, port := t.address("")
	user := cmp.Or(t.setting("MARIADB_ROOT_USER"), "root")
	return mariaDB{
		target:  t.with("MYSQL_PWD=" + t.setting(mariaDBPasswords...)),
		program: "mariadb", accounts: "mysql.global_priv", failed: &failures{},
		connection: []string{
			"--no-defaults", "--protocol=tcp", "--host=" + host, "--port=" + port, "--user=" + user,
			"--default-character-set=utf8mb4", "--max-allowed-packet=1G",
		},
		kept: []string{user, "root", "mysql", "mariadb.sys", "healthcheck", "PUBLIC", cmp.Or(t.setting("MARIADB_USER", "MYSQL_USER"), user)},
	}
}

func (m mariaDB) command(program string, args ...string) []string {
	return slices.Concat([]string{program}, m.connection, args)
}

func (m mariaDB) client() []string {
	return m.command(m.program, "--connect-timeout=20", "--batch", "--skip-column-names", "--binary-mode", "--comments")
}

func (m mariaDB) sql(ctx context.Context, script string) ([]string, error) {
	return m.target.output(ctx, script, m.client()...)
}

// texts returns an expression's value for each row. The values are transferred in hexadecimal, since names may contain any character.
func (m mariaDB) texts(ctx context.Context, expression, from string) ([]string, error) {
	rows, err := m.sql(ctx, "SELECT HEX("+expression+") FROM "+from+" ORDER BY 1")
	for i, row := range rows {
		text, bad := hex.DecodeString(row)
		rows[i], err = string(text), cmp.Or(err, bad)
	}
	return rows, err
}

// mariaDBNotReady matches the client's connection errors, and the errors of a server that has too many connections or is shutting down.
var mariaDBNotReady = regexp.MustCompile(`ERROR (200[2356]|2013|1040|1053)\b`)

func (m mariaDB) Login(ctx context.Context) error {
	switch _, err := m.sql(ctx, "SELECT 1 FROM "+m.accounts+" LIMIT 1"); {
	case err == nil:
		return nil
	case mariaDBNotReady.MatchString(err.Error()):
		return fmt.Errorf("%w: %w", ErrNotReady, err)
	case strings.Contains(err.Error(), "ERROR 1045"):
		return damagedError{m.target.wrongPassword(err, mariaDBPasswords...)}
	case m.program == "mariadb" && (m.target.lookPath(m.program) == "" || strings.Contains(err.Error(), "ERROR 1146")):
		return fmt.Errorf("%w; if the server is MySQL, use the recipe mysql", err)
	default:
		return err
	}
}

func (m mariaDB) databases(ctx context.Context) ([]string, error) {
	return m.texts(ctx, "schema_name", `information_schema.schemata WHERE schema_name NOT LIKE '#mysql50#%'
		AND CAST(schema_name AS BINARY) NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')`)
}

func (m mariaDB) Dump(ctx context.Context, w io.Writer) error {
	names, err := m.databases(ctx)
	if err != nil {
		return err
	}
	var users strings.Builder
	if err := m.target.runClient(ctx, "", &users, m.command("mariadb-dump", "--system=users", "--insert-ignore")...); err != nil {
		return err
	}
	archive := tar.NewWriter(w)
	if err := writeText(archive, "users.sql", users.String()); err != nil {
		return err
	}
	err = writeSection(archive, "databases.sql", func(w io.Writer) error {
		if len(names) == 0 {
			return nil
		}
		dump := m.command("mariadb-dump", "--single-transaction", "--routines", "--events", "--triggers", "--hex-blob", "--databases", "--")
		return m.target.runClient(ctx, "", w, append(dump, names...)...)
	})
	if err != nil {
		return err
	}
	return archive.Close()
}

var (
	// grantedPassword matches a password in a GRANT statement. A restore removes it, because it would overwrite the password of a user in
	// mariaDB.kept. All other users get their passwords from CREATE USER.
	grantedPassword = regexp.MustCompile("(?m)^(GRANT .*`) IDENTIFIED (BY PASSWORD '[^']*'|VIA \\w+( USING '[^']*')?( OR \\w+( USING '[^']*')?)*)")
	// rootProxy matches the PROXY grant that the installation gives to the local root user. A restore removes it, because the remote root
	// user may not grant it.
	rootProxy = regexp.MustCompile("(?m)^GRANT PROXY ON (''|``)@\\S+ TO ['`](root|mysql)['`]@.*$")
)

func (m mariaDB) Restore(ctx context.Context, r io.Reader) error {
	dump := readSections(r)
	users, err := dump.text("users.sql")
	if err != nil {
		return err
	}
	databases, err := openDatabases(dump)
	if err != nil {
		return err
	}
	m = m.withoutBinaryLog(ctx)
	if err := m.empty(ctx, dropAccount); err != nil {
		return damagedError{fmt.Errorf("cannot drop the old databases and users: %w", err)}
	}
	// Restore the tables, then the users and grants, then the views. Grants need their tables, and views need the grants of their definers.
	if err := m.loadTables(ctx, databases); err != nil {
		return fmt.Errorf("the old databases were dropped, and the restored databases are incomplete: %w", err)
	}
	users = rootProxy.ReplaceAllString(grantedPassword.ReplaceAllString(users, "$1"), "")
	if err := m.load(ctx, "the users", strings.NewReader(tolerateStaleGrants(users))); err != nil {
		return fmt.Errorf("the tables are restored, but users and views are incomplete: %w", err)
	}
	return m.loadViews(ctx, databases)
}

func openDatabases(dump *sections) (*sqlScript, error) {
	if err := dump.open("databases.sql"); err != nil {
		return nil, err
	}
	return openScript(dump)
}

const dropAccount = `IF(JSON_VALUE(priv, '$.is_role') IN ('1', 'true'),
	CONCAT('DROP ROLE ', QUOTE(user)), CONCAT('DROP USER ', QUOTE(user), '@', QUOTE(host)))`

// empty drops all databases, and all accounts except those in m.kept. drop is an SQL expression that yields the statement to drop an
// account.
func (m mariaDB) empty(ctx context.Context, drop string) error {
	names, err := m.databases(ctx)
	if err != nil {
		return err
	}
	var kept []string
	for _, user := range m.kept {
		kept = append(kept, fmt.Sprintf("'%X'", user))
	}
	drops, err := m.texts(ctx, drop, m.accounts+" WHERE HEX(user) NOT IN ("+strings.Join(kept, ", ")+")")
	if err != nil {
		return err
	}
	for _, name := range names { // Drop databases first: MySQL cannot drop a user who defines a view or routine.
		drops = slices.Insert(drops, 0, "DROP DATABASE `"+strings.ReplaceAll(name, "`", "``")+"`")
	}
	_, err = m.sql(ctx, "SET sql_mode = '', foreign_key_checks = 0, lock_wait_timeout = 120;\n"+strings.Join(drops, ";\n"))
	return err
}

// load runs a script, and records the statements that fail.
func (m mariaDB) load(ctx context.Context, part string, script io.Reader) error {
	failed, err := m.failed.load(ctx, m.target, part, script, append(m.client(), "--force")...)
	if failed && exited(err) {
		return nil
	}
	return err
}

// loadViews is the last step of a restore. It returns the failures of all steps.
func (m mariaDB) loadViews(ctx context.Context, databases *sqlScript) error {
	err := databases.eachDatabase(func(name string, statements io.Reader) error { return m.load(ctx, "the views of "+name, statements) })
	if err != nil {
		return fmt.Errorf("tables and users are restored, but the views are incomplete: %w", err)
	}
	return m.failed.err()
}

// loadTables loads the tables with the server's max_allowed_packet temporarily raised, because a row that fit when it was written is twice
// as long in a dump.
func (m mariaDB) loadTables(ctx context.Context, databases *sqlScript) error {
	limit, err := m.sql(ctx, "SELECT @@global.max_allowed_packet; SET GLOBAL max_allowed_packet = 1073741824")
	if err != nil {
		return err
	}
	loaded := databases.eachDatabase(func(name string, statements io.Reader) error { return m.load(ctx, "database "+name, statements) })
	_, err = m.sql(context.WithoutCancel(ctx), "SET GLOBAL max_allowed_packet = "+strings.Join(limit, ""))
	return cmp.Or(loaded, err)
}

func (m mariaDB) Check(ctx context.Context) error {
	reads, err := m.texts(ctx, "CONCAT('SELECT 1 FROM ', "+tableName+", ' LIMIT 1')",
		"information_schema.tables WHERE table_type = 'BASE TABLE' AND table_schema <> 'performance_schema'")
	if err != nil {
		return err
	}
	_, err = m.sql(ctx, strings.Join(reads, ";\n"))
	return err
}
