package recipe

import (
	"archive/tar"
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
)

// mySQL is the recipe that dumps a whole MySQL server. The dump has three sections: users.sql with the accounts and roles, databases.sql,
// which is read in one transaction, and grants.sql. It shares the client code with the MariaDB recipe, and differs in how accounts are
// stored.
type mySQL struct{ mariaDB }

func newMySQL(t Target) mySQL {
	m := newMariaDB(t)
	m.program, m.accounts = "mysql", "mysql.user"
	m.kept = append(m.kept, "mysql.sys", "mysql.session", "mysql.infoschema", "healthchecker")
	return mySQL{m}
}

const (
	// account is an SQL expression for a row's account name, in the form that statements use.
	account = "CONCAT(QUOTE(user), '@', QUOTE(host))"
	// plainQuotes ensures that the backslash escapes of QUOTE work regardless of the server's SQL mode.
	plainQuotes = "SET sql_mode = '';\n"
)

// defaultRoles matches a clause of CREATE USER that names roles, which may not exist yet.
var defaultRoles = regexp.MustCompile(" DEFAULT ROLE " + quotedName + "@" + quotedName + "(," + quotedName + "@" + quotedName + ")*")

func (m mySQL) Dump(ctx context.Context, w io.Writer) error {
	names, err := m.databases(ctx)
	if err != nil {
		return err
	}
	users, grants, err := m.accountScripts(ctx)
	if err != nil {
		return fmt.Errorf("cannot read the users: %w", err)
	}
	archive := tar.NewWriter(w)
	for _, text := range [][2]string{{"users.sql", users}, {"grants.sql", grants}} {
		if err := writeText(archive, text[0], text[1]); err != nil {
			return err
		}
	}
	err = writeSection(archive, "databases.sql", func(w io.Writer) error {
		if len(names) == 0 {
			return nil
		}
		dump := m.command("mysqldump", "--single-transaction", "--routines", "--events", "--triggers", "--hex-blob", "--no-tablespaces",
			"--set-gtid-purged=OFF", "--databases", "--")
		return m.target.runClient(ctx, "", w, append(dump, names...)...)
	})
	if err != nil {
		return err
	}
	return archive.Close()
}

// accountScripts returns the statements that create the accounts, and the statements that grant their privileges. The server's own accounts
// and root are left to the image, since their privileges differ between versions.
func (m mySQL) accountScripts(ctx context.Context) (users, grants string, _ error) {
	const theirs = ` WHERE user NOT LIKE 'mysql.%' AND user <> 'root'`
	accounts, err := m.texts(ctx, account, "mysql.user"+theirs)
	if err != nil {
		return "", "", err
	}
	show := func(what string) ([]string, error) {
		statements := []string{"SET sql_mode = '', print_identified_with_as_hex = ON"}
		for _, a := range accounts {
			statements = append(statements, "SHOW "+what+" "+a)
		}
		return m.target.output(ctx, script(statements), append(m.client(), "--raw")...)
	}
	created, err := show("CREATE USER")
	if err != nil {
		return "", "", err
	}
	granted, err := show("GRANTS FOR")
	if err != nil {
		return "", "", err
	}
	for i, statement := range created {
		created[i] = strings.Replace(defaultRoles.ReplaceAllString(statement, ""), "CREATE USER ", "CREATE USER IF NOT EXISTS ", 1)
	}
	defaults, err := m.texts(ctx, "CONCAT('ALTER USER ', "+account+", ' DEFAULT ROLE ', GROUP_CONCAT(QUOTE(default_role_user), '@', QUOTE(default_role_host)))",
		"mysql.default_roles"+theirs+" GROUP BY user, host")
	return script(created), script(slices.Concat(granted, defaults)), err
}

// script joins statements into a script with one statement per line.
func script(statements []string) string {
	if len(statements) == 0 {
		return ""
	}
	return strings.Join(statements, ";\n") + ";\n"
}

func (m mySQL) Restore(ctx context.Context, r io.Reader) error {
	dump := readSections(r)
	users, err := dump.text("users.sql")
	if err != nil {
		return err
	}
	grants, err := dump.text("grants.sql")
	if err != nil {
		return err
	}
	databases, err := openDatabases(dump)
	if err != nil {
		return err
	}
	m.mariaDB = m.withoutBinaryLog(ctx)
	if err := m.empty(ctx, "CONCAT('DROP USER ', "+account+")"); err != nil {
		return damagedError{fmt.Errorf("cannot drop the old databases and users: %w", err)}
	}
	// Restore the users, then the tables, then the grants, then the views. Routines need their definers, grants need their tables, and
	// views need the grants of their definers.
	if err := m.load(ctx, "the users", strings.NewReader(plainQuotes+users)); err != nil {
		return fmt.Errorf("the old databases were dropped, but the users cannot be restored: %w", err)
	}
	if err := m.loadTables(ctx, databases); err != nil {
		return fmt.Errorf("the old databases were dropped, and the restored databases are incomplete: %w", err)
	}
	if err := m.grant(ctx, grants); err != nil {
		return fmt.Errorf("the tables are restored, but grants and views are incomplete: %w", err)
	}
	return m.loadViews(ctx, databases)
}

// staleGrant matches the errors for an unknown column, table or routine.
var staleGrant = regexp.MustCompile(`ERROR (1054|1146|1305)\b`)

// grant runs the GRANT statements, and skips those on objects that no longer exist. The server retains such grants after a DROP, but cannot
// recreate them. MySQL has no error handlers outside routines, so if the script fails, its statements are sent one by one.
func (m mySQL) grant(ctx context.Context, grants string) error {
	_, err := m.sql(ctx, plainQuotes+grants)
	if !exited(err) {
		return err
	}
	var failed []error
	for _, statement := range lines(tableGrant.ReplaceAllStringFunc(grants, splitGrant)) {
		switch _, err := m.sql(ctx, plainQuotes+statement); {
		case err == nil, staleGrant.MatchString(err.Error()):
		case exited(err):
			failed = append(failed, err)
		default:
			return err
		}
	}
	if len(failed) > 0 {
		m.failed.add(fmt.Sprintf("in the grants, %d statements failed", len(failed)), failed[0].Error())
	}
	return nil
}
