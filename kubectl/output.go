package kubectl

import (
	"encoding/json"
	"fmt"
	"io"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/kubectl/caller"
)

const (
	formatJSON = "json"
	formatYAML = "yaml"
)

func outputFlag(cmd *cobra.Command, format *string) {
	choiceFlag(cmd, format, "output", "o", "Output format", formatJSON, formatYAML)
}

// encode writes a value as JSON or YAML. It also escapes the control characters that JSON allows in strings.
func encode(w io.Writer, format string, value any) error {
	raw, err := json.MarshalIndent(value, "", "    ")
	if err != nil {
		return err
	}
	var text []byte
	for _, r := range string(raw) + "\n" {
		if r != '\n' && caller.IsControl(r) {
			text = fmt.Appendf(text, `\u%04x`, r)
		} else {
			text = utf8.AppendRune(text, r)
		}
	}
	if format == formatYAML {
		if text, err = yaml.JSONToYAML(text); err != nil {
			return err
		}
	}
	_, err = w.Write(text)
	return err
}
