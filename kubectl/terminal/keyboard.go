package terminal

import (
	"errors"
	"io"
)

// Keyboard returns the keys of a raw terminal on a system, as in runtime.GOOS. On Windows, Go takes Ctrl-Z for the end of the input, although
// a console has no end.
func Keyboard(raw io.Reader, system string) io.Reader {
	if system == "windows" {
		return console{raw}
	}
	return raw
}

type console struct{ keys io.Reader }

func (c console) Read(p []byte) (int, error) {
	const ctrlZ = "\x1a"
	n, err := c.keys.Read(p)
	if n == 0 && errors.Is(err, io.EOF) {
		return copy(p, ctrlZ), nil
	}
	return n, err
}
