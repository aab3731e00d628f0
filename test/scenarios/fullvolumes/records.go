package fullvolumes

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/test/harness"
)

// A recordStore is a service that keeps numbered records. Its script add takes the number as %d, and prints "stored" once the record is
// acknowledged. Its script list prints all numbers.
type recordStore struct{ service, add, list string }

var recordStores = []recordStore{
	{"db", `psql -U app -qAtc "INSERT INTO records VALUES (%d) RETURNING 'x'" && echo stored`, `psql -U app -Atc "SELECT n FROM records"`},
	{"cache", `test "$(redis-cli sadd records %d)" = 1 && echo stored`, "redis-cli smembers records"},
	{"app", "echo %[1]d >/app/record-%[1]d && sync /app/record-%[1]d && echo stored", "cat /app/record-*"},
}

type records struct {
	last int
	// acknowledged holds the numbers of each service's records.
	acknowledged map[string][]string
}

func (s *stack) exec(ctx context.Context, service, script string) (string, error) {
	output, err := s.Owner.Command(ctx, "exec", environment, service, "--", "sh", "-c", script).CombinedOutput()
	if err != nil {
		err = fmt.Errorf("%s in %s: %w: %s", script, service, err, output)
	}
	return string(output), err
}

// createTables creates the table of records, and enough other rows that a restore needs space.
func (s *stack) createTables() {
	s.records.acknowledged = map[string][]string{}
	harness.Eventually(s.t, "the database's tables", func(ctx context.Context) error {
		_, err := s.exec(ctx, "db", `psql -h localhost -U app -d 'dbname=app password=secret' -c "CREATE TABLE records (n int);
			CREATE TABLE padding AS SELECT repeat(md5(n::text), 30) FROM generate_series(1, 40000) AS n"`)
		return err
	})
}

// addRecords writes a record to each service. Unless the write is required, a service may refuse it.
func (s *stack) addRecords(required bool) {
	s.records.last++
	for _, store := range recordStores {
		output, err := s.exec(s.t.Context(), store.service, fmt.Sprintf(store.add, s.records.last))
		switch {
		case strings.Contains(output, "stored\n") && err == nil:
			s.acknowledge(store.service)
		case required:
			s.t.Fatalf("%s refuses a record although its volume has space: %v", store.service, err)
		default:
			s.t.Logf("%s refuses record %d: %v", store.service, s.records.last, err)
		}
	}
}

// editProject adds a record to the checkout. It counts as acknowledged, because the next sync is repeated until it succeeds.
func (s *stack) editProject() {
	s.records.last++
	s.write(fmt.Sprint("record-", s.records.last), fmt.Sprintln(s.records.last))
	s.write("asset", strings.Repeat("asset", 4<<20))
	s.acknowledge("app")
}

func (s *stack) acknowledge(service string) {
	s.records.acknowledged[service] = append(s.records.acknowledged[service], strconv.Itoa(s.records.last))
}

// wantRecords expects that each service accepts writes again, and has all records that it has acknowledged.
func (s *stack) wantRecords() {
	for _, store := range recordStores {
		var have []string
		harness.Eventually(s.t, "the records of "+store.service, func(ctx context.Context) error {
			s.records.last++
			output, err := s.exec(ctx, store.service, fmt.Sprintf(store.add, s.records.last)+" && "+store.list)
			have = strings.Fields(output)
			return err
		})
		s.acknowledge(store.service)
		for _, want := range s.records.acknowledged[store.service] {
			if !slices.Contains(have, want) {
				s.t.Fatalf("%s has lost record %s, and has %v", store.service, want, have)
			}
		}
	}
}
