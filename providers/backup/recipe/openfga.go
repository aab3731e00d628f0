package recipe

import (
	"archive/tar"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strings"
)

// fgaBatch is OpenFGA's default limit for a page and for a write.
const fgaBatch = 100

// openFGA is the recipe that dumps every OpenFGA store of a server. The dump contains stores.json, and N.models.json and N.tuples.ndjson
// for the store with index N.
type openFGA struct{ *api }

type fgaStore struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

type fgaPage struct {
	Stores []fgaStore `json:"stores"`
	// Models are ordered newest first.
	Models []object `json:"authorization_models"`
	Tuples []struct {
		Key object `json:"key"`
	} `json:"tuples"`
	Next string `json:"continuation_token"`
}

func newOpenFGA(t Target) (Recipe, error) {
	a, err := newAPI(t)
	if err != nil {
		return nil, err
	}
	a.token, _, _ = strings.Cut(t.setting("OPENFGA_AUTHN_PRESHARED_KEYS"), ",")
	return openFGA{a}, nil
}

func (f openFGA) Login(ctx context.Context) error { return f.call(ctx, "GET /stores", nil, nil) }

func (f openFGA) Check(ctx context.Context) error { return f.Dump(ctx, io.Discard) }

// list joins all pages of stores or of models.
func (f openFGA) list(ctx context.Context, path string) (all fgaPage, err error) {
	for {
		var page fgaPage
		err = f.call(ctx, "GET "+path+"?continuation_token="+url.QueryEscape(all.Next), nil, &page)
		all.Stores, all.Models, all.Next = append(all.Stores, page.Stores...), append(all.Models, page.Models...), page.Next
		if err != nil || all.Next == "" {
			return all, err
		}
	}
}

func (f openFGA) read(ctx context.Context, store, from string) (page fgaPage, err error) {
	err = f.call(ctx, "POST /stores/"+store+"/read", object{"page_size": fgaBatch, "continuation_token": from, "consistency": "HIGHER_CONSISTENCY"}, &page)
	return page, err
}

func (f openFGA) Dump(ctx context.Context, w io.Writer) error {
	all, err := f.list(ctx, "/stores")
	if err != nil {
		return err
	}
	archive := tar.NewWriter(w)
	if err := writeSection(archive, "stores.json", writeJSON(all.Stores)); err != nil {
		return err
	}
	for i, store := range all.Stores {
		models, err := f.list(ctx, "/stores/"+store.ID+"/authorization-models")
		if err != nil {
			return err
		}
		if err := writeSection(archive, fmt.Sprint(i, ".models.json"), writeJSON(models.Models)); err != nil {
			return err
		}
		if err := writeSection(archive, fmt.Sprint(i, ".tuples.ndjson"), func(w io.Writer) error { return f.dumpTuples(ctx, store.ID, w) }); err != nil {
			return err
		}
	}
	return archive.Close()
}

func (f openFGA) dumpTuples(ctx context.Context, store string, w io.Writer) (err error) {
	for page := (fgaPage{}); ; {
		if page, err = f.read(ctx, store, page.Next); err != nil {
			return err
		}
		for _, tuple := range page.Tuples {
			if err := writeJSON(tuple.Key)(w); err != nil {
				return err
			}
		}
		if page.Next == "" {
			return nil
		}
	}
}

// Restore loads each OpenFGA store of the dump. It reuses an existing store with the same ID, or else one with the same name, because the
// API does not allow choosing the ID of a new store.
func (f openFGA) Restore(ctx context.Context, r io.Reader) error {
	dump := readSections(r)
	var wanted []fgaStore
	if err := dump.decode("stores.json", &wanted); err != nil {
		return err
	}
	existing, err := f.list(ctx, "/stores")
	if err != nil {
		return err
	}
	spare := slices.DeleteFunc(slices.Clone(existing.Stores), func(s fgaStore) bool { return slices.Contains(wanted, s) })
	for i, store := range wanted {
		switch namesake := slices.IndexFunc(spare, func(s fgaStore) bool { return s.Name == store.Name }); {
		case slices.Contains(existing.Stores, store):
		case namesake >= 0:
			store = spare[namesake]
			spare = slices.Delete(spare, namesake, namesake+1)
		default:
			if err := f.call(ctx, "POST /stores", object{"name": store.Name}, &store); err != nil {
				return err
			}
		}
		if err := f.restoreStore(ctx, dump, i, store.ID); err != nil {
			return fmt.Errorf("%d of %d stores are restored, and %q is incomplete: %w", i, len(wanted), store.Name, err)
		}
	}
	for _, store := range spare {
		if err := f.call(ctx, "DELETE /stores/"+store.ID, nil, nil); err != nil {
			return err
		}
	}
	return nil
}

func (f openFGA) restoreStore(ctx context.Context, dump *sections, i int, store string) error {
	var models []object
	if err := dump.decode(fmt.Sprint(i, ".models.json"), &models); err != nil {
		return err
	}
	ids, err := f.restoreModels(ctx, "/stores/"+store+"/authorization-models", models)
	if err != nil {
		return err
	}
	if err := f.deleteTuples(ctx, store); err != nil {
		return err
	}
	if err := dump.open(fmt.Sprint(i, ".tuples.ndjson")); err != nil {
		return err
	}
	return batches(dump, fgaBatch, func(tuples []json.RawMessage) error { return f.writeTuples(ctx, store, ids, tuples) })
}

// restoreModels adds the missing models, and ensures that the dump's newest model is the server's newest. It returns the models' IDs,
// newest first.
func (f openFGA) restoreModels(ctx context.Context, path string, models []object) ([]any, error) {
	existing, err := f.list(ctx, path)
	if err != nil {
		return nil, err
	}
	content := func(model object) object {
		model = maps.Clone(model)
		delete(model, "id")
		return model
	}
	have, ids := existing.Models, make([]any, len(models))
	for i, model := range slices.Backward(models) {
		at := slices.IndexFunc(have, func(other object) bool { return reflect.DeepEqual(content(other), content(model)) })
		if at < 0 || i == 0 && at > 0 {
			var made object
			if err := f.call(ctx, "POST "+path, content(model), &made); err != nil {
				return nil, err
			}
			model["id"] = made["authorization_model_id"]
			have, at = slices.Insert(have, 0, model), 0
		}
		ids[i] = have[at]["id"]
	}
	return ids, nil
}

func (f openFGA) deleteTuples(ctx context.Context, store string) error {
	for {
		page, err := f.read(ctx, store, "")
		if err != nil || len(page.Tuples) == 0 {
			return err
		}
		var keys []object
		for _, tuple := range page.Tuples {
			delete(tuple.Key, "condition")
			keys = append(keys, tuple.Key)
		}
		if err := f.call(ctx, "POST /stores/"+store+"/write", object{"deletes": object{"tuple_keys": keys}}, nil); err != nil {
			return err
		}
	}
}

// writeTuples writes a batch, and splits it in half if the server rejects it. A tuple outlives the model that allowed it, so a single
// rejected tuple is retried with each model.
func (f openFGA) writeTuples(ctx context.Context, store string, models []any, tuples []json.RawMessage) error {
	if len(models) == 0 {
		return fmt.Errorf("a tuple of store %s is not valid in any authorization model", store)
	}
	err := f.call(ctx, "POST /stores/"+store+"/write", object{"authorization_model_id": models[0], "writes": object{"tuple_keys": tuples}}, nil)
	switch {
	case statusOf(err) != http.StatusBadRequest:
		return err
	case len(tuples) == 1:
		return f.writeTuples(ctx, store, models[1:], tuples)
	}
	if err := f.writeTuples(ctx, store, models, tuples[:len(tuples)/2]); err != nil {
		return err
	}
	return f.writeTuples(ctx, store, models, tuples[len(tuples)/2:])
}
