package delta

import (
	"bufio"
	"crypto/sha256"
	"encoding/hex"
	"io"
)

// Limits that [Patch] relies on. They are part of the format of bundles, so they must never be lowered.
const (
	// history is how far a copy may start before the furthest byte that was read from the base.
	history = 4 << 20
	// maxRewinds is how often a copy may start even earlier. Each such copy reads the base again from its beginning.
	maxRewinds = 8
)

const (
	// reach is how far a copy may skip ahead without further evidence. It is well below history, so a wrong guess costs nothing.
	reach = 1 << 20
	// A longer jump needs between minEvidence and maxEvidence bytes of matches at its target, within maxHeld bytes of the stream.
	minEvidence, maxEvidence = 16 << 10, 512 << 10
	maxHeld                  = 4 << 20
)

// Encode writes the delta that turns the base into the content of r. It returns the SHA-256 of that content in hexadecimal.
func Encode(w io.Writer, base *Base, r io.Reader) (digest string, _ error) {
	e := &encoder{base: base, commands: commandWriter{out: bufio.NewWriter(w)}}
	e.commands.write([]byte(magic))
	hash := sha256.New()
	var current block
	var content []byte
	err := eachChunk(io.TeeReader(r, hash), func(chunk []byte) error {
		current, content = current.join(blockOf(chunk)), append(content, chunk...)
		if current.complete(base.level) {
			e.add(current.hash, content)
			current, content = block{}, content[:0]
		}
		return e.commands.err
	})
	if err != nil {
		return "", err
	}
	if len(content) > 0 {
		e.add(current.hash, content)
	}
	e.abandonJump()
	return hex.EncodeToString(hash.Sum(nil)), e.commands.close()
}

// A cursor is the state in which [Patch] reads the base.
type cursor struct {
	// at is the end of the last copy. furthest is the end of the furthest copy since the last rewind.
	at, furthest int64
	rewinds      int
}

func (c cursor) needsRewind(offset int64) bool { return offset < c.furthest-history }

func (c cursor) after(s span) cursor {
	if c.needsRewind(s.offset) {
		return cursor{at: s.end(), furthest: s.end(), rewinds: c.rewinds + 1}
	}
	return cursor{at: s.end(), furthest: max(c.furthest, s.end()), rewinds: c.rewinds}
}

// A jump is a tentative move to a distant part of the base. A single match does not justify the move, because common content occurs in
// unrelated places, and returning from there costs a rewind.
type jump struct {
	cursor
	// held is the stream since the jump began, and pieces divides it into blocks.
	held   []byte
	pieces []piece
	// matched counts the bytes that were found at the target, and missed the bytes since the last match.
	matched, missed, needed int64
	lastHash                uint64
}

type piece struct {
	span
	found bool
}

type encoder struct {
	base     *Base
	commands commandWriter
	cursor   cursor
	// jump is in progress if it has pieces.
	jump jump
}

// add encodes the next block of the stream.
func (e *encoder) add(hash uint64, content []byte) {
	size, jumping := int64(len(content)), len(e.jump.pieces) > 0
	if jumping {
		if offset, found := e.nearby(hash, e.jump.cursor); found {
			e.hold(hash, content, piece{span{offset, size}, true})
			return
		}
	}
	if offset, found := e.nearby(hash, e.cursor); found {
		e.abandonJump()
		e.cursor = e.cursor.after(span{offset, size})
		e.commands.addCopy(span{offset, size})
		return
	}
	offset, found := e.base.find(hash, e.cursor.at)
	allowed := found && e.cursor.after(span{offset, size}).rewinds <= maxRewinds
	switch {
	case allowed && (!jumping || e.jump.missed >= e.jump.matched):
		e.abandonJump()
		e.jump.cursor = e.cursor
		e.jump.needed = e.evidenceFor(offset)
		e.hold(hash, content, piece{span{offset, size}, true})
	case jumping:
		e.hold(hash, content, piece{span: span{size: size}})
	default:
		e.commands.addLiteral(content)
	}
}

// nearby returns the offset of a block, if a copy can reach it from c without a jump.
func (e *encoder) nearby(hash uint64, c cursor) (offset int64, found bool) {
	offset, found = e.base.find(hash, c.at)
	return offset, found && !c.needsRewind(offset) && offset <= c.at+reach
}

func (e *encoder) evidenceFor(offset int64) int64 {
	if e.cursor.needsRewind(offset) {
		return maxEvidence
	}
	return min(max((offset-e.cursor.at)/256, minEvidence), maxEvidence)
}

// hold adds a block to the jump, and completes or abandons the jump if that is due.
func (e *encoder) hold(hash uint64, content []byte, p piece) {
	j := &e.jump
	j.held, j.pieces = append(j.held, content...), append(j.pieces, p)
	j.missed += p.size
	if p.found {
		j.cursor = j.after(p.span)
	}
	if p.found && hash != j.lastHash { // Repeated blocks, such as zeros, are no evidence.
		j.matched += p.size
		j.missed = 0
		j.lastHash = hash
	}
	switch {
	case j.matched >= j.needed:
		e.completeJump()
	case len(j.held) >= maxHeld:
		e.abandonJump()
	}
}

func (e *encoder) completeJump() {
	held := e.jump.held
	for _, p := range e.jump.pieces {
		if p.found {
			e.commands.addCopy(p.span)
		} else {
			e.commands.addLiteral(held[:p.size])
		}
		held = held[p.size:]
	}
	e.cursor = e.jump.cursor
	e.jump.reset()
}

func (e *encoder) abandonJump() {
	if len(e.jump.held) > 0 {
		e.commands.addLiteral(e.jump.held)
		e.jump.reset()
	}
}

func (j *jump) reset() { *j = jump{held: j.held[:0], pieces: j.pieces[:0]} }
