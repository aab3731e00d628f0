// Package dockerfile splits a Dockerfile into instructions. BuildKit's parser would be too large a dependency for that.
package dockerfile

import (
	"regexp"
	"slices"
	"strings"
)

// A Word is a part of an instruction, with its offset in the Dockerfile.
type Word struct {
	Text  string
	Start int
}

var (
	escapeDirective = regexp.MustCompile("(?i)\\A(?:#\\s*\\w+\\s*=.*\n)*?#\\s*escape\\s*=\\s*`")
	nonSpace        = regexp.MustCompile(`\S+`)
	heredocStart    = regexp.MustCompile(`^\d*<<-?["']?([A-Za-z_][\w.-]*)["']?$`)
)

// SplitFlags separates the leading flags of an instruction's arguments from its operands.
func SplitFlags(words []Word) (flags, operands []Word) {
	i := slices.IndexFunc(words, func(w Word) bool { return !strings.HasPrefix(w.Text, "--") })
	if i < 0 {
		return words, nil
	}
	return words[:i], words[i:]
}

// Split returns the words of each instruction. It joins continued lines, and skips comments and here-documents.
func Split(text string) (all [][]Word) {
	offset, escape := 0, `\`
	if escapeDirective.MatchString(text) {
		escape = "`"
	}
	var (
		words    []Word
		heredocs []string
	)
	for line := range strings.Lines(text) {
		start, trimmed := offset, strings.TrimSpace(line)
		offset += len(line)
		if len(heredocs) > 0 && trimmed == heredocs[0] {
			heredocs = heredocs[1:]
			continue
		}
		if len(heredocs) > 0 || trimmed == "" || trimmed[0] == '#' {
			continue
		}
		content, continues := strings.CutSuffix(strings.TrimRight(line, " \t\r\n"), escape)
		for _, at := range nonSpace.FindAllStringIndex(content, -1) {
			words = append(words, Word{Text: content[at[0]:at[1]], Start: start + at[0]})
		}
		if !continues && len(words) > 0 {
			all = append(all, words)
			heredocs = heredocsOf(words)
			words = nil
		}
	}
	return all
}

// heredocsOf returns the delimiters of the here-documents that follow an instruction.
func heredocsOf(words []Word) (delimiters []string) {
	for _, w := range words {
		if match := heredocStart.FindStringSubmatch(w.Text); match != nil {
			delimiters = append(delimiters, match[1])
		}
	}
	return delimiters
}
