package kubectl

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/report"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
)

// reportState is what kubectl steading report shows.
type reportState struct {
	Enabled bool                     `json:"enabled"`
	URL     string                   `json:"url,omitempty"`
	Attempt *runtimev1.ReportAttempt `json:"attempt,omitempty"`
	Report  *runtimev1.SentReport    `json:"report,omitempty"`
	// Preview is what would be sent now, without the public key.
	Preview report.Report `json:"preview"`
}

func reportCommand(c *caller.Caller) *cobra.Command {
	var (
		format string
		body   bool
	)
	cmd := &cobra.Command{
		Use:   "report",
		Short: "Show the platform's daily report, and what became of it (for operators)",
		Long: `Show the report that the platform sends each day, or would send. It is off until an operator sets spec.report.url of the
ClusterProviderConfig. This command sends nothing.`,
		Example: `  # What would be sent, and what was?
  kubectl steading report

  # The last body, byte for byte
  kubectl steading report --body`,
		Args:              cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			state, err := readReport(cmd.Context(), c)
			switch {
			case kerrors.IsForbidden(err):
				return fmt.Errorf("only the platform's operators may read its report: %w", err)
			case err != nil:
				return err
			case format != "":
				return encode(cmd.OutOrStdout(), format, state)
			case !body:
				return showDailyReport(cmd.OutOrStdout(), state)
			case state.Report == nil:
				return errors.New("no report was sent yet: leave out --body to see what would be")
			}
			_, err = io.WriteString(cmd.OutOrStdout(), state.Report.Body)
			return err
		},
	}
	outputFlag(cmd, &format)
	cmd.Flags().BoolVar(&body, "body", false, "Print only the last body, exactly as it was sent and signed")
	cmd.MarkFlagsMutuallyExclusive("output", "body")
	return cmd
}

func readReport(ctx context.Context, c *caller.Caller) (*reportState, error) {
	config, err := caller.Get[runtimev1.ClusterProviderConfig](ctx, c,
		caller.Ref{Resource: runtimev1.GroupVersion.WithResource("clusterproviderconfigs"), Name: names.DefaultProviderConfig})
	if err != nil {
		return nil, err
	}
	system, err := caller.Get[corev1.Namespace](ctx, c, caller.Ref{Resource: corev1.SchemeGroupVersion.WithResource("namespaces"), Name: metav1.NamespaceSystem})
	if err != nil {
		return nil, err
	}
	in := report.Inventory{ClusterID: system.UID, Config: config.Spec}
	if in.Tenants, err = caller.List[steading.Tenant](ctx, c, caller.Ref{Resource: caller.Tenants, Namespace: names.SystemNamespace}); err != nil {
		return nil, err
	}
	placements := caller.Ref{Resource: runtimev1.GroupVersion.WithResource("placements"), Namespace: names.SystemNamespace}
	if in.Placements, err = caller.List[runtimev1.Placement](ctx, c, placements); err != nil {
		return nil, err
	}
	state := &reportState{Preview: report.New(in, config.Status.Report, time.Now())}
	if to := config.Spec.Report; to != nil {
		state.Enabled, state.URL = true, to.URL
	}
	if last := config.Status.Report; last != nil {
		state.Attempt, state.Report = &last.Attempt, last.Sent
	}
	return state, nil
}

func showDailyReport(out io.Writer, r *reportState) error {
	facts := rows{{"Report", "off: nothing is sent until the ClusterProviderConfig has spec.report.url"}}
	if r.Enabled {
		facts = rows{{"Report", "on, to " + r.URL}}
	}
	if a := r.Attempt; a != nil {
		facts.add("Last attempt", a.At.UTC().Format(time.RFC3339)+" to "+a.URL)
		facts.add("Outcome", outcomeOf(a))
		if r.Enabled {
			facts.add("Next attempt", a.NextAt.UTC().Format(time.RFC3339))
		}
	}
	title, body := "This would be sent, with the public key that is made for the first report:", any(r.Preview)
	if sent := r.Report; sent != nil {
		facts.add("Key", sent.KeyID)
		facts.add("Signature", sent.Signature)
		title = "This would be sent next, with the public key:"
		if r.Enabled {
			title, body = "This was sent last, here with indentation; --body prints the bytes:", json.RawMessage(sent.Body)
		}
	}
	s := newScreen(out)
	s.block(wrap, facts)
	s.block(wrap, rows{{title}})
	if err := s.flush(); err != nil {
		return err
	}
	return encode(out, formatJSON, body)
}

func outcomeOf(a *runtimev1.ReportAttempt) string {
	switch a.Outcome {
	case runtimev1.ReportAccepted:
		return marks[chain.Good] + " accepted with status " + strconv.Itoa(a.HTTPStatus)
	case runtimev1.ReportSending:
		return marks[chain.Waiting] + " sending"
	default:
		return marks[chain.Broken] + " " + string(a.Outcome) + ": " + a.Error
	}
}
