package recipe

import (
	"fmt"
	"regexp"
	"strings"
)

const (
	quotedName = "`(?:[^`\n]|``)+`"
	privilege  = `([A-Z]+(?: [A-Z]+)*)(?: \((` + quotedName + `(?:, ` + quotedName + `)*)\))?`
)

var (
	namePattern      = regexp.MustCompile(quotedName)
	privilegePattern = regexp.MustCompile(privilege)
	tableGrant       = regexp.MustCompile(`(?m)^GRANT ((?:` + privilege + `(?:, )?)+)( ON ` + quotedName + `\.` + quotedName + ` TO .*);$`)
)

// tolerateStaleGrants rewrites a script of MariaDB's users so that grants on missing tables and columns are skipped. The server retains and
// dumps such grants after a DROP, but cannot recreate them. Each column gets its own statement, so that the grants on other columns
// survive.
func tolerateStaleGrants(script string) string {
	return tableGrant.ReplaceAllStringFunc(script, func(line string) string {
		// 1054 is an unknown column, and 1146 an unknown table.
		return "DELIMITER ;;\nBEGIN NOT ATOMIC DECLARE CONTINUE HANDLER FOR 1054, 1146 BEGIN END;\n" + splitGrant(line) + "END;;\nDELIMITER ;"
	})
}

// splitGrant turns a line that matches tableGrant into one statement for each privilege and column.
func splitGrant(line string) string {
	parts := tableGrant.FindStringSubmatch(line)
	target := parts[len(parts)-1]
	var grants strings.Builder
	for _, p := range privilegePattern.FindAllStringSubmatch(parts[1], -1) {
		if p[2] == "" {
			fmt.Fprintf(&grants, "GRANT %s%s;\n", p[1], target)
		}
		for _, column := range namePattern.FindAllString(p[2], -1) {
			fmt.Fprintf(&grants, "GRANT %s (%s)%s;\n", p[1], column, target)
		}
	}
	return grants.String()
}
