// Package yamlstream prepares text for the YAML readers and decoders of k8s.io/apimachinery.
//
// They silently drop a last line that has no line break if its length is a multiple of their buffer's 4,096 bytes. Helm removes that line
// break from every document that a chart renders, and some editors do not write it.
package yamlstream

import (
	"bufio"
	"bytes"
	"io"
	"strings"

	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
)

// Terminated returns a reader of the text, with a line break at the end if the last line has none.
func Terminated(text []byte) io.Reader {
	if len(text) == 0 || bytes.HasSuffix(text, []byte("\n")) {
		return bytes.NewReader(text)
	}
	return io.MultiReader(bytes.NewReader(text), strings.NewReader("\n"))
}

// Documents returns a reader that splits the text into YAML documents.
func Documents(text []byte) *utilyaml.YAMLReader {
	return utilyaml.NewYAMLReader(bufio.NewReader(Terminated(text)))
}
