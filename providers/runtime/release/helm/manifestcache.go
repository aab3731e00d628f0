package helm

import (
	"bytes"
	"encoding/json"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/providers/runtime/render"
)

// A manifestCache holds the objects of manifests as JSON, keyed by the manifests' text. An upgrade reads two manifests three times each,
// and parsing YAML is its largest cost.
type manifestCache map[string][]json.RawMessage

// add caches the objects that a manifest consists of.
func (c manifestCache) add(text string, objs []*unstructured.Unstructured) (err error) {
	all := make([]json.RawMessage, len(objs))
	for i, obj := range objs {
		all[i], err = obj.MarshalJSON()
		if err != nil {
			return err
		}
	}
	c[text] = all
	return nil
}

// objects is like [render.Objects]. The caller may modify the result.
func (c manifestCache) objects(text string) ([]*unstructured.Unstructured, error) {
	if all, found := c[text]; found {
		return render.Decode(all)
	}
	objs, err := render.Objects([]byte(text))
	if err != nil {
		return nil, err
	}
	return objs, c.add(text, objs)
}

// asJSON returns the objects of a manifest as a stream of JSON documents.
func (c manifestCache) asJSON(text string) (*bytes.Buffer, error) {
	if _, found := c[text]; !found {
		if _, err := c.objects(text); err != nil {
			return nil, err
		}
	}
	stream := &bytes.Buffer{}
	for _, obj := range c[text] {
		stream.Write(obj)
	}
	return stream, nil
}
