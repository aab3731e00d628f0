package recipe

import (
	"bufio"
	"bytes"
	"testing"
)

// FuzzCopyCommand checks that copying the output of copyCommand again leaves it unchanged.
func FuzzCopyCommand(f *testing.F) {
	for _, seed := range []string{"*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n", "*1\r\n$-1\r\n", "*1\r\n$9223372036854775807\r\n", "-ERR\r\n", "\n", "*1\r\n"} {
		f.Add([]byte(seed))
	}
	copyOne := func(in []byte) ([]byte, error) {
		var out bytes.Buffer
		w := bufio.NewWriter(&out)
		err := respReader{bufio.NewReader(bytes.NewReader(in))}.copyCommand(w)
		_ = w.Flush()
		return out.Bytes(), err
	}
	f.Fuzz(func(t *testing.T, in []byte) {
		_, _ = respReader{bufio.NewReader(bytes.NewReader(in))}.text()
		if once, err := copyOne(in); err == nil {
			if twice, err := copyOne(once); err != nil || !bytes.Equal(once, twice) || len(once) > 2*len(in) {
				t.Errorf("%q became %q and %q: %v", in, once, twice, err)
			}
		}
	})
}
