package recipe

import (
	"context"
	"slices"
)

// replicaSigns returns a row for each sign that other servers copy this server's changes. Replicas are usually stopped during a restore, so
// an account that exists for replication counts too.
const replicaSigns = `SELECT 1 FROM mysql.user WHERE Repl_slave_priv = 'Y' AND Super_priv = 'N';
SELECT 1 FROM information_schema.processlist WHERE command LIKE 'Binlog Dump%';
SHOW GLOBAL VARIABLES WHERE Variable_name = 'wsrep_on' AND Value = 'ON'`

// withoutBinaryLog returns a recipe whose statements are not written to the binary log, unless the server may have replicas. MySQL keeps
// that log for 30 days by default, so each restore would leave another copy of the data on the volume.
func (m mariaDB) withoutBinaryLog(ctx context.Context) mariaDB {
	// After an error, keep the log: a replica must not miss the restore.
	if signs, err := m.sql(ctx, replicaSigns); err != nil || len(signs) > 0 || len(m.target.Replicas) > 0 {
		return m
	}
	m.connection = slices.Concat(m.connection, []string{"--init-command=SET sql_log_bin = 0"})
	return m
}
