package api

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

// collect returns a function that appends an item to the given list, and charges the item to the account. The function returns an error at
// the first invalid item, because the two bytes "{}" from an untrusted server would otherwise allocate a whole struct. After an error, the
// list contains the items collected so far.
func collect[T validated](a *Account, into *[]T) func(T) error {
	*into = []T{}
	return func(v T) error {
		if len(*into) == maxListed {
			return failed(errTooLong, "the response lists more than %d items", maxListed)
		}
		if err := v.valid(); err != nil {
			return err
		}
		*into = append(*into, v)
		return a.take(perItem)
	}
}

// each calls do for every element of a JSON list, until an error.
func each[T any](list []byte, do func(T) error) error {
	d := json.NewDecoder(bytes.NewReader(list))
	if err := elements(d, do); err != nil {
		return err
	}
	return ended(d)
}

// eachCounted is like each for Gitea's form of a list: an object that has the list under a key, and a total count.
func eachCounted[T any](object []byte, key string, do func(T) error) (total int, err error) {
	d := json.NewDecoder(bytes.NewReader(object))
	if start, err := d.Token(); err != nil || start != json.Delim('{') {
		return 0, errors.New("expected a JSON object")
	}
	found := false
	for d.More() {
		name, err := d.Token()
		switch {
		case err != nil:
		case name == key:
			found = true
			err = elements(d, do)
		case name == "total_count":
			err = d.Decode(&total)
		default:
			err = d.Decode(new(json.RawMessage))
		}
		if err != nil {
			return 0, err
		}
	}
	if _, err := d.Token(); err != nil || !found {
		return 0, fmt.Errorf("the list of %s is missing or incomplete", key)
	}
	return total, ended(d)
}

// elements reads the decoder's next value as a list. Forgejo sends null for an empty one.
func elements[T any](d *json.Decoder, do func(T) error) error {
	switch start, err := d.Token(); {
	case err == nil && start == nil:
		return nil
	case err != nil, start != json.Delim('['):
		return errors.New("expected a JSON array")
	}
	for d.More() {
		var v T
		if err := d.Decode(&v); err != nil {
			return err
		}
		if err := do(v); err != nil {
			return err
		}
	}
	_, err := d.Token()
	return err
}

func ended(d *json.Decoder) error {
	if _, after := d.Token(); !errors.Is(after, io.EOF) {
		return errors.New("unexpected data after the list")
	}
	return nil
}
