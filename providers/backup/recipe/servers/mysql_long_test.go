//go:build node && long

package servers

import (
	"net"
	"strings"
	"testing"

	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/test/bundles"
	"github.com/steading-dev/steading/test/databases"
)

// mySQLState queries the server directly, so that it does not share mysqldump's mistakes.
const mySQLState = "SELECT id, HEX(note), HEX(raw), doc, twice FROM `Bestellungen 注文`; CHECKSUM TABLE noise, annex.items EXTENDED;" + `
	SELECT schema_name, default_character_set_name FROM information_schema.schemata ORDER BY 1; SELECT * FROM annex.above;
	SELECT trigger_name, definer FROM information_schema.triggers WHERE trigger_schema = 'shop'; SELECT event_name FROM information_schema.events;
	SELECT user, host, account_locked, HEX(IF(user = 'root', '', authentication_string)) FROM mysql.user ORDER BY 1, 2;
	SELECT * FROM mysql.default_roles; SELECT * FROM mysql.role_edges; SHOW GRANTS FOR reader; SHOW GRANTS FOR author;
	SELECT privilege_type FROM information_schema.table_privileges WHERE table_name = 'narrowed';
	SELECT column_name FROM information_schema.column_privileges WHERE table_name = 'narrowed' AND column_name <> 'dropped'`

func TestMySQL(t *testing.T) {
	d, server := bundles.New(t), databases.MySQL(t)
	c := newComponent(d, datastores.MySQL, server.Host, server.Env...)
	empty := c.dump(t)
	server.SQL(t, "mysql", read(t, "testdata/mysql.sql"))
	b, want := c.dump(t), server.SQL(t, "shop", mySQLState)
	server.SQL(t, "mysql", "CREATE USER later; CREATE DATABASE later; DELETE FROM annex.items")

	t.Run("age and tar open it", func(t *testing.T) {
		if script := c.byHand(t, b, "tar -xzO databases.sql"); !strings.Contains(script, "🐬") || !strings.Contains(script, "Dump completed") {
			t.Errorf("got %.2000s", script)
		}
	})
	t.Run("a server that starts is waited for", c.waitsForItsServer)
	t.Run("an outdated password changes nothing", func(t *testing.T) {
		c.wantLoginRefused(t, b, "MYSQL_ROOT_PASSWORD", "password does not match the database's")
		server.SQL(t, "later", "SELECT 1")
	})
	t.Run("a server without databases", func(t *testing.T) {
		c.restore(t, empty)
		wantSame(t, "databases", "information_schema\nmysql\nperformance_schema\nsys", server.SQL(t, "mysql", "SHOW DATABASES"))
	})
	t.Run("a retry gives the same bytes", func(t *testing.T) {
		c.breakOff(t, b)
		c.restore(t, b)
		wantSame(t, "the server's state", want, server.SQL(t, "shop", mySQLState))
		_, port, _ := net.SplitHostPort(server.Host)
		wantSame(t, "what a restored user reads by its role", "7\n", shell(t, server.Env,
			`MYSQL_PWD=his-password mysql --no-defaults --default-character-set=utf8mb4 -h 127.0.0.1 -P `+port+` -u "Jürgen's" -BNe 'TABLE annex.items'`))
	})
}
