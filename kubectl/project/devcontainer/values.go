package devcontainer

import (
	"bytes"
	"encoding/json"
	"strings"
)

// A scalar is a string that may also be written as a JSON number or boolean.
type scalar string

func (s *scalar) UnmarshalJSON(text []byte) error {
	if !bytes.ContainsAny(text[:1], `"{[n`) {
		*s = scalar(text)
		return nil
	}
	return json.Unmarshal(text, (*string)(s))
}

// texts is a list of strings that may also be written as a single string.
type texts []string

func (t *texts) UnmarshalJSON(text []byte) error {
	if text[0] == '"' {
		text = []byte("[" + string(text) + "]")
	}
	return json.Unmarshal(text, (*[]string)(t))
}

// A mount is an entry of mounts in devcontainer.json. It may be written as a JSON object, or as a string in the syntax of docker's --mount.
type mount struct {
	Type   string `json:"type"`
	Source string `json:"source"`
	Target string `json:"target"`

	readOnly bool
}

func (m *mount) UnmarshalJSON(text []byte) error {
	var line string
	if json.Unmarshal(text, &line) != nil {
		type fields mount
		return json.Unmarshal(text, (*fields)(m))
	}
	for field := range strings.SplitSeq(line, ",") {
		switch key, value, _ := strings.Cut(strings.TrimSpace(field), "="); key {
		case "type":
			m.Type = value
		case "source", "src":
			m.Source = value
		case "target", "destination", "dst":
			m.Target = value
		case "readonly", "ro":
			m.readOnly = value != "false" && value != "0"
		}
	}
	return nil
}

// A command is a shell command line, an argument list, or several of those that run in parallel.
type command struct {
	line     string
	words    []string
	parallel map[string]command
}

func (c *command) UnmarshalJSON(text []byte) error {
	switch text[0] {
	case '[':
		return json.Unmarshal(text, &c.words)
	case '{':
		return json.Unmarshal(text, &c.parallel)
	default:
		return json.Unmarshal(text, &c.line)
	}
}
