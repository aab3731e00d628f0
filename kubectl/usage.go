package kubectl

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/apis/usage"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/statement"
)

const (
	formatTable = "table"
	formatCSV   = "csv"
)

func usageCommand(c *caller.Caller) *cobra.Command {
	var request statement.Request
	format := formatTable
	cmd := &cobra.Command{
		Use:   "usage [TENANT[/ENVIRONMENT]]",
		Short: "Show the CPU, memory and storage hours of a period, and what was really used",
		Long: `Show what tenants and environments reserved, to the second, and beside it what they really used.

Deleted environments are included. A stopped one counts with what it still holds. Owners see their own tenants.`,
		Example: `  # This month so far
  kubectl steading usage

  # One environment since a day
  kubectl steading usage acme/dev --from 2026-12-01

  # A month for a spreadsheet
  kubectl steading usage --month 2026-11 --time-zone Europe/Berlin -o csv`,
		Args: cobra.MaximumNArgs(1),
		ValidArgsFunction: func(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
			if len(args) > 0 || strings.Contains(typed, "/") {
				return c.CompleteEnvironment(cmd, args, typed)
			}
			return c.Complete(cmd.Context(), "", typed, caller.Tenants), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			period, err := request.Period(time.Now())
			if err != nil {
				return err
			}
			name := strings.TrimPrefix(strings.Join(args, ""), "tenant/") // As status takes it. No tenant may have that name.
			s, err := readUsage(cmd, c, name, period)
			if err != nil {
				return err
			}
			if len(s.Tenants) == 0 {
				say(cmd.ErrOrStderr(), nothingUsed(name, period))
			}
			switch format {
			case formatTable:
				return showUsage(cmd.OutOrStdout(), s)
			case formatCSV:
				return s.WriteCSV(cmd.OutOrStdout())
			default:
				return encode(cmd.OutOrStdout(), format, s)
			}
		},
	}
	choiceFlag(cmd, &format, "output", "o", "Output format", formatTable, formatCSV, formatJSON, formatYAML)
	cmd.Flags().StringVar(&request.From, "from", "", "First day, or a time (default: the start of this month)")
	cmd.Flags().StringVar(&request.To, "to", "", "Last day, which is included, or a time (default: now)")
	cmd.Flags().StringVar(&request.Month, "month", "", "A whole month, such as 2026-12")
	cmd.Flags().StringVar(&request.TimeZone, "time-zone", "", "Zone in which days begin, such as Europe/Berlin (default: this computer's)")
	return cmd
}

// readUsage looks up no claim, since the name may be that of a deleted one.
func readUsage(cmd *cobra.Command, c *caller.Caller, name string, p statement.Period) (statement.Statement, error) {
	tenant, environment, _ := strings.Cut(name, "/")
	if _, err := caller.ParseName(name); name != "" && (err != nil || strings.Contains(environment, "/")) {
		return statement.Statement{}, fmt.Errorf("%q is not a name: write TENANT or TENANT/ENVIRONMENT in lower-case letters, digits and hyphens", name)
	}
	scope, err := c.ScopeOf(cmd.Context(), tenant)
	if err != nil {
		return statement.Statement{}, err
	}
	days, err := statement.Days(cmd.Context(), c, scope, p)
	if err != nil {
		return statement.Statement{}, fmt.Errorf("cannot read the usage%s: %w", ofTenant(tenant), err)
	}
	if environment != "" {
		statement.Only(days, environment)
	}
	return statement.New(days, p), nil
}

func ofTenant(tenant string) string {
	if tenant == "" {
		return ""
	}
	return " of tenant " + tenant
}

func nothingUsed(name string, p statement.Period) string {
	switch {
	case name == "":
		return "Nothing was reserved " + during(p) + "."
	case strings.Contains(name, "/"):
		return "No environment " + name + " existed " + during(p) + "."
	default:
		return "No tenant " + name + " had an environment " + during(p) + ". Name an environment as TENANT/ENVIRONMENT."
	}
}

func during(p statement.Period) string {
	const layout = time.DateTime + " MST"
	return "from " + p.From.Format(layout) + " until " + p.To.Format(layout)
}

func showUsage(out io.Writer, st statement.Statement) error {
	if len(st.Tenants) == 0 {
		return nil
	}
	extended := st.Extended()
	head := []string{"RESERVED", "RUNNING-H", "CPU-H", "MEMORY-GI-H", "STORAGE-GI-H"}
	for _, name := range extended {
		head = append(head, strings.ToUpper(name)+"-H")
	}
	hours := func(name string, h usage.Hours, note string) []string {
		row := []string{name, statement.Number(h.Running), statement.Number(h.CPU), statement.Number(h.Memory), statement.Number(h.Storage)}
		for _, resource := range extended {
			row = append(row, statement.Number(h.Extended[resource]))
		}
		return append(row, note)
	}
	reserved, used := rows{append(head, "")}, rows{{"REALLY USED", "CPU", "MEMORY-GI", "GAP"}}
	unmeasured := 0
	for i, t := range st.Tenants {
		reserved = append(reserved, hours(t.Name, t.Hours, namesake(st.Tenants, i)))
		for _, e := range t.Environments {
			note := ""
			if !e.Deleted.IsZero() {
				note = "deleted " + e.Deleted.In(st.From.Location()).Format(time.DateOnly)
			}
			reserved = append(reserved, hours("  "+e.Name, e.Hours, note))
			if cpu, memory := statement.Beside(e); e.Used != nil {
				used.add(t.Name+"/"+e.Name, cpu, memory, statement.Gap(e))
			} else if e.Running > 0 {
				unmeasured++
			}
		}
	}
	s := newScreen(out)
	s.block(wrap, rows{{"Usage " + during(st.Period)}})
	s.block(cut, reserved)
	if len(used) > 1 {
		s.block(cut, used)
	}
	if unmeasured > 0 {
		s.block(wrap, rows{{fmt.Sprintf("Environments that ran without a sample: %d. Samples are taken every 15 minutes, on machines and on clusters with metrics-server.", unmeasured)}})
	}
	return s.flush()
}

// namesake tells tenants of one name apart.
func namesake(tenants []*usage.Tenant, i int) string {
	t := tenants[i]
	switch {
	case t.UID == "":
		return "an earlier tenant of this name"
	case i > 0 && tenants[i-1].Name == t.Name, i+1 < len(tenants) && tenants[i+1].Name == t.Name:
		return "UID " + string(t.UID)
	default:
		return ""
	}
}
