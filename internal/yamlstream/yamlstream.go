// Package yamlstream reads streams of YAML documents.
package yamlstream

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"
)

// Documents splits a text into YAML documents.
func Documents(text []byte) (all [][]byte, _ error) {
	var in io.Reader = bytes.NewReader(text)
	// apimachinery silently drops a last line without a line break if its length is a multiple of 4,096 bytes. Helm removes that line break
	// from every document that a chart renders, and some editors do not write it.
	if len(text) > 0 && !bytes.HasSuffix(text, []byte("\n")) {
		in = io.MultiReader(in, strings.NewReader("\n"))
	}
	for reader := utilyaml.NewYAMLReader(bufio.NewReader(in)); ; {
		document, err := reader.Read()
		if errors.Is(err, io.EOF) {
			return all, nil
		}
		if err != nil {
			return nil, err
		}
		all = append(all, document)
	}
}

// Decode decodes each document of a text. It omits the documents that have only comments.
func Decode[T any](text []byte) (all []T, _ error) {
	documents, err := Documents(text)
	for _, document := range documents {
		var value *T
		if err := yaml.Unmarshal(document, &value); err != nil {
			return nil, err
		}
		if value != nil {
			all = append(all, *value)
		}
	}
	return all, err
}

// Objects returns the objects of a text. It does not require a kind, and omits empty documents.
func Objects(text []byte) (all []*unstructured.Unstructured, _ error) {
	documents, err := Decode[map[string]any](text)
	for _, fields := range documents {
		if len(fields) > 0 {
			all = append(all, &unstructured.Unstructured{Object: fields})
		}
	}
	return all, err
}
