package recovery

import (
	"context"
	"crypto/sha256"
	"fmt"
	"reflect"
	"slices"
	"strings"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/names"
)

// A location identifies the folder of a destination.
type location struct{ endpoint, bucket, prefix string }

// locationOf returns the location of an unstructured destination, or the zero value for anything else.
func locationOf(destination any) location {
	fields, _ := destination.(map[string]any)
	get := func(name string) string {
		value, _ := fields[name].(string)
		return strings.Trim(value, "/")
	}
	return location{get("endpoint"), get("bucket"), get("prefix")}
}

// destinationsIn returns the destinations in provider-backup's config, except for the object store. They share memory with the config.
func destinationsIn(config *unstructured.Unstructured) (all []map[string]any) {
	spec, _ := config.Object["spec"].(map[string]any)
	earlier, _ := spec["earlierDestinations"].([]any)
	tenants, _ := spec["tenants"].([]any)
	found := append([]any{spec["destination"]}, earlier...)
	for _, tenant := range tenants {
		fields, _ := tenant.(map[string]any)
		own, _ := fields["destinations"].([]any)
		found = append(found, own...)
	}
	for _, d := range found {
		if fields, ok := d.(map[string]any); ok {
			all = append(all, fields)
		}
	}
	return all
}

// credentialName returns the name of an unstructured destination's Secret, or "" if it uses pod identity.
func credentialName(destination map[string]any) string {
	name, _, _ := unstructured.NestedString(destination, "credentialsSecretRef", "name")
	return name
}

// fitDestinations edits the kit's config, so that all of its buckets can be read beside those of the live config.
func (r Recovery) fitDestinations(ctx context.Context, k *Kit, saved, live *unstructured.Unstructured) error {
	keepAsEarlier(saved, live)
	current := destinationsIn(live)
	for _, d := range destinationsIn(saved) {
		i := slices.IndexFunc(current, func(other map[string]any) bool { return locationOf(other) == locationOf(d) })
		if i < 0 {
			if err := r.separateCredential(ctx, k, d); err != nil {
				return err
			}
			continue
		}
		for _, field := range []string{"credentialsSecretRef", "podIdentity"} {
			delete(d, field)
			if value, ok := current[i][field]; ok {
				d[field] = value
			}
		}
	}
	return nil
}

// keepAsEarlier makes the kit's destination an earlier destination, if the live config has another bucket or folder. If only the endpoint
// differs, the server is assumed to have moved.
func keepAsEarlier(saved, live *unstructured.Unstructured) {
	spec, _ := saved.Object["spec"].(map[string]any)
	destination, _, _ := unstructured.NestedFieldNoCopy(live.Object, "spec", "destination")
	old, current := locationOf(spec["destination"]), locationOf(destination)
	if old.bucket == "" || current.bucket == "" || old.bucket == current.bucket && old.prefix == current.prefix {
		return
	}
	earlier, _ := spec["earlierDestinations"].([]any)
	earlier = slices.DeleteFunc(earlier, func(d any) bool { return locationOf(d) == current })
	spec["earlierDestinations"] = append([]any{spec["destination"]}, earlier...)
}

// separateCredential gives a destination a Secret with a new name, if the platform uses the name of its Secret for another credential.
func (r Recovery) separateCredential(ctx context.Context, k *Kit, destination map[string]any) error {
	name := credentialName(destination)
	saved, _ := k.Get(ctx, secretKind, names.SystemNamespace, name)
	if saved == nil {
		return nil
	}
	live, err := r.Client.Get(ctx, secretKind, names.SystemNamespace, name)
	switch {
	case kerrors.IsNotFound(err):
		return nil
	case err != nil, reflect.DeepEqual(saved.Object["data"], live.Object["data"]):
		return err
	}
	at := locationOf(destination)
	digest := sha256.Sum256([]byte(at.endpoint + "/" + at.bucket + "/" + at.prefix))
	renamed := saved.DeepCopy()
	renamed.SetName(fmt.Sprintf("%s-%x", name, digest[:4]))
	destination["credentialsSecretRef"] = map[string]any{"name": renamed.GetName()}
	_, err = r.create(ctx, renamed)
	return err
}
