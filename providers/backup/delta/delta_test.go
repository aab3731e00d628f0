package delta

import (
	"bufio"
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
)

const mib = 1 << 20

func noise(seed byte, size int) []byte {
	data := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{seed}).Read(data)
	return data
}

func resultOf(data []byte) Result {
	return Result{Size: int64(len(data)), SHA256: fmt.Sprintf("%x", sha256.Sum256(data))}
}

func baseOf(t testing.TB, data []byte, limit int) *Base {
	t.Helper()
	s, err := sign(bytes.NewReader(data), limit)
	var file bytes.Buffer
	if err := cmp.Or(err, s.Write(&file)); err != nil || len(s.blocks) > limit {
		t.Fatalf("the signature has %d blocks: %v", len(s.blocks), err)
	}
	base, err := ReadBase(&file)
	if err != nil {
		t.Fatal(err)
	}
	return base
}

func patch(delta, old []byte, want Result) (_ []byte, opened int, _ error) {
	result, err := io.ReadAll(Patch(bytes.NewReader(delta), func() (io.ReadCloser, error) {
		opened++
		return io.NopCloser(iotest.DataErrReader(bytes.NewReader(old))), nil
	}, want))
	return result, opened, err
}

// roundTrip returns the size of the delta, and how often applying it has opened the base.
func roundTrip(t testing.TB, base *Base, old, changed []byte) (size, opened int) {
	t.Helper()
	var delta bytes.Buffer
	digest, err := Encode(&delta, base, bytes.NewReader(changed))
	if err != nil {
		t.Fatal(err)
	}
	result, opened, err := patch(delta.Bytes(), old, Result{Size: int64(len(changed)), SHA256: digest})
	if err != nil || !bytes.Equal(result, changed) {
		t.Fatalf("the delta yields %d of %d bytes: %v", len(result), len(changed), err)
	}
	return delta.Len(), opened
}

func TestDeltaSizeFollowsTheChange(t *testing.T) {
	old := noise(1, 12*mib)
	clear(old[11*mib : 11*mib+100_000])
	base, scattered := baseOf(t, old, maxBlocks), slices.Clone(old)
	for at := 0; at < len(old); at += mib / 8 {
		scattered[at]++
	}
	var alternating []byte
	for range 7 {
		alternating = slices.Concat(alternating, old[10*mib:10*mib+600_000], old[:600_000], old[10*mib:10*mib+600_000], old[:600_000])
	}
	for name, tc := range map[string]struct {
		changed        []byte
		maxSize, opens int
	}{
		"unchanged":             {old, 20, 1},
		"empty":                 {nil, 5, 0},
		"unrelated":             {noise(2, mib), mib + 100, 0},
		"an insertion":          {slices.Concat(old[:mib], []byte("new"), old[mib:]), 30_000, 1},
		"a long overwrite":      {slices.Concat(old[:mib], noise(2, 3*mib), old[4*mib:]), 3*mib + 30_000, 1},
		"scattered bytes":       {scattered, 96 * 10_000, 1},
		"only a distant part":   {old[9*mib : 10*mib], 30_000, 1},
		"a short move back":     {slices.Concat(old[:3*mib], old[mib:]), 30_000, 1},
		"swapped halves":        {slices.Concat(old[6*mib:], old[:6*mib]), 60_000, 2},
		"zeros that occur late": {slices.Concat(old[:mib], make([]byte, 200_000), old[mib:]), 230_000, 1},
		"too many moves back":   {alternating, len(alternating) / 3, maxRewinds + 1},
	} {
		if size, opened := roundTrip(t, base, old, tc.changed); size > tc.maxSize || opened != tc.opens {
			t.Errorf("%s: the delta has %d bytes and opens its base %d times, want at most %d and %d", name, size, opened, tc.maxSize, tc.opens)
		}
	}
}

func TestSignatureOfALargeBaseHasLargerBlocks(t *testing.T) {
	old := noise(1, 8*mib)
	changed := slices.Concat(old[:mib], []byte("new"), old[mib:])
	base := baseOf(t, old, 300)
	if size, _ := roundTrip(t, base, old, changed); base.level != 3 || size > mib/2 {
		t.Errorf("at level %d, the delta has %d bytes", base.level, size)
	}
	roundTrip(t, baseOf(t, old, 2), old, changed) // This signature omits most of the base.
}

func TestRandomEditsRoundTrip(t *testing.T) {
	old := noise(1, 10*mib)
	base, random := baseOf(t, old, maxBlocks), rand.New(rand.NewPCG(1, 2))
	for range 4 {
		var changed []byte
		for range 40 {
			start := random.IntN(len(old))
			changed = append(changed, old[start:min(len(old), start+random.IntN(1<<random.IntN(22)))]...)
		}
		roundTrip(t, base, old, changed)
	}
}

func TestPatchRejectsInvalidDeltas(t *testing.T) {
	old, want := []byte("base"), resultOf([]byte("abase"))
	if _, _, err := patch([]byte(magic+"\x01a\x45\x00\x04\x00"), old, want); err != nil {
		t.Fatal(err)
	}
	for message, delta := range map[string]string{
		"librsync's format": "a tar archive",
		"truncated":         magic + "\x03a",
		"more than 5 bytes": magic + "\x45\x00\x04\x45\x00\x04\x00",
		"beyond the end":    magic + "\x45\x02\x04\x00",
		"size or digest":    magic + "\x01b\x45\x00\x04\x00",
		"too large":         magic + "\x44" + strings.Repeat("\xff", 8),
		"unknown command":   magic + "\x55",
		"continues":         magic + "\x01a\x45\x00\x04\x00\x00",
	} {
		if _, _, err := patch([]byte(delta), old, want); !errors.Is(err, ErrInvalid) || !strings.Contains(err.Error(), message) {
			t.Errorf("got %v, want %s", err, message)
		}
	}
	rewinding := magic + strings.Repeat("\x4d\x00\x50\x00\x00\x01\x45\x00\x01", 100)
	if _, opened, err := patch([]byte(rewinding), make([]byte, 6*mib), Result{Size: 200}); !errors.Is(err, ErrInvalid) || opened != maxRewinds+1 {
		t.Errorf("the base was opened %d times: %v", opened, err)
	}
}

// A broken connection must not mark a backup as damaged, or end a stream early.
func TestReadErrorsArePassedThrough(t *testing.T) {
	broken := func(start string) io.Reader {
		return io.MultiReader(strings.NewReader(start), iotest.ErrReader(io.ErrUnexpectedEOF))
	}
	open := func() (io.ReadCloser, error) { return io.NopCloser(broken("ba")), nil }
	_, inDelta := io.ReadAll(Patch(broken(magic+"\x03a"), open, Result{Size: 5}))
	_, inBase := io.ReadAll(Patch(strings.NewReader(magic+"\x45\x00\x04\x00"), open, Result{Size: 5}))
	_, inSign := Sign(broken(string(noise(1, 50_000))))
	_, inEncode := Encode(io.Discard, &Base{}, broken("data"))
	for i, err := range []error{inDelta, inBase, inSign, inEncode} {
		if !errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, ErrInvalid) {
			t.Errorf("case %d: %v", i, err)
		}
	}
}

func FuzzPatch(f *testing.F) {
	f.Add([]byte(magic + "\x01a\x45\x00\x04\x00"))
	f.Add([]byte(magic + "\x41\x01a\x54" + strings.Repeat("\x00\x00\x00\x00\x00\x00\x00\x02", 2)))
	f.Fuzz(func(t *testing.T, delta []byte) {
		result, _, err := patch(delta, []byte("base"), resultOf([]byte("abase")))
		if len(result) > 5 || err == nil && string(result) != "abase" || err != nil && !errors.Is(err, ErrInvalid) {
			t.Errorf("got %q, %v", result, err)
		}
	})
}

// FuzzReadBase checks that a wrong signature never yields wrong data without an error.
func FuzzReadBase(f *testing.F) {
	f.Add([]byte(signatureMagic + "\x00\x00\x00\x00\x01hashhash\x00\x00\x00\x04"))
	f.Fuzz(func(t *testing.T, file []byte) {
		base, err := ReadBase(bytes.NewReader(file))
		if err != nil {
			return
		}
		var delta bytes.Buffer
		digest, err := Encode(&delta, base, strings.NewReader("data"))
		if err != nil || !StartsWithSignature(bufio.NewReader(bytes.NewReader(file))) {
			t.Fatal(err)
		}
		if result, _, err := patch(delta.Bytes(), []byte("base"), Result{Size: 4, SHA256: digest}); err == nil && string(result) != "data" {
			t.Errorf("got %q", result)
		}
	})
}
