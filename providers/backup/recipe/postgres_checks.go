package recipe

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
)

// MayDump connects to each database. It rejects TimescaleDB, whose dumps can only be loaded between calls to two TimescaleDB functions.
func (p *postgres) MayDump(ctx context.Context) error {
	names, err := p.databases(ctx)
	if err != nil {
		return err
	}
	for _, name := range names {
		switch found, err := p.sql(ctx, name, "SELECT 1 FROM pg_catalog.pg_extension WHERE extname = 'timescaledb'"); {
		case err != nil:
			return fmt.Errorf("cannot open database %q: %w", name, err)
		case len(found) > 0:
			return fmt.Errorf(`database %q uses TimescaleDB, so a dump of it would not be restorable: set the store's recipe to "volume"`, name)
		}
	}
	return nil
}

// MayRestore rejects a standby, on which the restore would fail partway.
func (p *postgres) MayRestore(ctx context.Context) error {
	answer, err := p.sql(ctx, p.database, "SELECT pg_is_in_recovery()")
	if err == nil && strings.Join(answer, "") == "t" {
		return errors.New(`the server is a standby: name the primary's Service in the store's field "service"`)
	}
	return err
}

var (
	dumpedFrom  = regexp.MustCompile(`Dumped from database version: (\d+)`)
	toolVersion = regexp.MustCompile(`\(PostgreSQL\) (\d+)`)
)

// Fits rejects a dump from a later major version than the image's.
func (p *postgres) Fits(ctx context.Context, r io.Reader) error {
	dump := readSections(r)
	for _, name := range []string{"INDEX", "roles.sql", "0.pgc"} {
		if err := dump.open(name); err != nil {
			return err
		}
	}
	var own, contents strings.Builder
	if err := p.target.run(ctx, nil, &own, "pg_restore", "--version"); err != nil {
		return err
	}
	// --schema= selects the schema with an empty name. No such schema exists, so pg_restore prints only the dump's header.
	err := p.target.run(ctx, dump, &contents, "pg_restore", "--list", "--schema=")
	have, need := major(toolVersion, own.String()), major(dumpedFrom, contents.String())
	switch {
	case err != nil && strings.Contains(err.Error(), "unsupported version"):
		return fmt.Errorf("%w: it is from a later PostgreSQL than the component's version %d; use the image that the component had at the time of the backup", ErrUnfit, have)
	case err == nil && need > have && have > 0:
		return fmt.Errorf("%w: it is from PostgreSQL %d, and the component has %d; use an image of version %[2]d or later", ErrUnfit, need, have)
	default:
		return err
	}
}

func major(pattern *regexp.Regexp, text string) (version int) {
	if match := pattern.FindStringSubmatch(text); match != nil {
		version, _ = strconv.Atoi(match[1])
	}
	return version
}

// oldGrantor matches a role membership in the form that PostgreSQL 15 and earlier dump it. Later versions write WITH INHERIT.
var oldGrantor = regexp.MustCompile(`(?m)^(GRANT (?:\w+|"[^\n]*") TO (?:\w+|"[^\n]*")(?: WITH ADMIN OPTION)?) GRANTED BY [^\n]*;$`)

// withoutOldGrantors rewrites memberships dumped before version 16, so that the login role is their grantor. Since version 16, a grantor
// needs ADMIN on the role, which the original grantor may not have.
func (p *postgres) withoutOldGrantors(ctx context.Context, roles string) (string, error) {
	answer, err := p.sql(ctx, p.database, "SELECT current_setting('server_version_num')::int >= 160000")
	if strings.Join(answer, "") == "t" {
		roles = oldGrantor.ReplaceAllString(roles, "$1;")
	}
	return roles, err
}
