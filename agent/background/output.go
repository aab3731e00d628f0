package background

import (
	"fmt"
	"strings"
	"sync"
	"unicode/utf8"
)

// Limits of the output that the coding agent receives in one result. The tail is larger, because the end of the output is usually more
// informative than the beginning.
const (
	headSize = 8 << 10
	tailSize = 24 << 10
)

// An Output buffers the beginning and the end of the data written since the last call of Take. It never blocks its writer.
type Output struct {
	mu         sync.Mutex
	head, tail []byte
	// cut is the number of bytes that were dropped between head and tail.
	cut int64
}

func (o *Output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	room := min(headSize-len(o.head), len(p))
	o.head, o.tail = append(o.head, p[:room]...), append(o.tail, p[room:]...)
	if excess := len(o.tail) - tailSize; excess > 0 {
		o.tail, o.cut = o.tail[:copy(o.tail, o.tail[excess:])], o.cut+int64(excess)
	}
	return len(p), nil
}

// Take returns the output as text, with a marker where bytes were omitted, and empties the buffer. If more is true, an incomplete last
// UTF-8 character stays in the buffer.
func (o *Output) Take(more bool) string {
	o.mu.Lock()
	defer o.mu.Unlock()
	text := o.head
	if o.cut > 0 {
		text = fmt.Appendf(text, "\n[... %d bytes cut; to see all, write the output to a file ...]\n", o.cut)
	}
	text = append(text, o.tail...)
	whole := len(text)
	if more {
		whole = WholeCharacters(text)
	}
	o.head, o.tail, o.cut = append([]byte(nil), text[whole:]...), nil, 0
	return strings.ToValidUTF8(string(text[:whole]), string(utf8.RuneError))
}

// WholeCharacters returns the length of text, excluding an incomplete last UTF-8 character.
func WholeCharacters(text []byte) int {
	for i := len(text) - 1; i >= max(0, len(text)-utf8.UTFMax+1); i-- {
		if utf8.RuneStart(text[i]) && !utf8.FullRune(text[i:]) {
			return i
		}
	}
	return len(text)
}
