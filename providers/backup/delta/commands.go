package delta

import (
	"bufio"
	"encoding/binary"
)

// The opcodes of librsync's delta format. A number after an opcode is big-endian, and 1, 2, 4 or 8 bytes wide.
const (
	magic = "rs\x026"
	opEnd = 0x00
	// Opcodes below opLiteral are literals whose length is the opcode. The four opcodes from opLiteral on are followed by a length.
	opLiteral = 0x41
	// The sixteen opcodes from opCopy on are followed by an offset in the base and a length.
	opCopy     = 0x45
	opReserved = opCopy + 16

	maxLiteral = 256 << 10
)

// A span is a range of the base.
type span struct{ offset, size int64 }

func (s span) end() int64 { return s.offset + s.size }

// A commandWriter writes a delta, and merges adjacent commands of the same kind. At most one of literal and copied is pending.
type commandWriter struct {
	out     *bufio.Writer
	literal []byte
	copied  span
	// err is the first write error.
	err error
}

func (w *commandWriter) addLiteral(data []byte) {
	if w.copied.size > 0 || len(w.literal) >= maxLiteral {
		w.flush()
	}
	w.literal = append(w.literal, data...)
}

func (w *commandWriter) addCopy(s span) {
	if w.copied.size > 0 && w.copied.end() == s.offset {
		w.copied.size += s.size
		return
	}
	w.flush()
	w.copied = s
}

func (w *commandWriter) flush() {
	switch {
	case len(w.literal) > 0:
		width, length := encodeNumber(int64(len(w.literal)))
		w.write([]byte{opLiteral + width}, length, w.literal)
	case w.copied.size > 0:
		offsetWidth, offset := encodeNumber(w.copied.offset)
		width, length := encodeNumber(w.copied.size)
		w.write([]byte{opCopy + 4*offsetWidth + width}, offset, length)
	}
	w.literal = w.literal[:0]
	w.copied = span{}
}

func (w *commandWriter) write(parts ...[]byte) {
	for _, part := range parts {
		_, w.err = w.out.Write(part) // A bufio.Writer keeps returning its first error.
	}
}

func (w *commandWriter) close() error {
	w.flush()
	w.write([]byte{opEnd})
	return w.out.Flush()
}

// encodeNumber returns the shortest encoding of n, which has 1<<width bytes.
func encodeNumber(n int64) (width byte, encoded []byte) {
	for width < 3 && n>>(8<<width) != 0 {
		width++
	}
	return width, binary.BigEndian.AppendUint64(nil, uint64(n))[8-1<<width:] //nolint:gosec // Offsets and lengths are not negative.
}
