//go:build linux

package session

import (
	"encoding/binary"
	"errors"
	"math"
	"os"
	"strconv"

	"golang.org/x/crypto/ssh"
	"golang.org/x/sys/unix"
)

// A terminalRequest is the payload of pty-req.
type terminalRequest struct {
	Term                         string
	Columns, Rows, Width, Height uint32
	Modes                        string
}

// The terminal modes of RFC 4254, section 8, that apply to a pseudo-terminal.
var (
	characters = map[byte]int{
		ssh.VINTR: unix.VINTR, ssh.VQUIT: unix.VQUIT, ssh.VERASE: unix.VERASE, ssh.VKILL: unix.VKILL, ssh.VEOF: unix.VEOF,
		ssh.VSTART: unix.VSTART, ssh.VSTOP: unix.VSTOP, ssh.VSUSP: unix.VSUSP, ssh.VWERASE: unix.VWERASE, ssh.VLNEXT: unix.VLNEXT,
	}
	inputFlags  = map[byte]uint32{ssh.ICRNL: unix.ICRNL, ssh.IXON: unix.IXON, ssh.IXANY: unix.IXANY, ssh.IUTF8: unix.IUTF8}
	localFlags  = map[byte]uint32{ssh.ISIG: unix.ISIG, ssh.ICANON: unix.ICANON, ssh.ECHO: unix.ECHO, ssh.ECHOCTL: unix.ECHOCTL}
	outputFlags = map[byte]uint32{ssh.OPOST: unix.OPOST, ssh.ONLCR: unix.ONLCR}
)

// openTerminal returns both ends of a new pseudo-terminal. The agent's end is non-blocking, so that a deadline or Close interrupts a read.
func openTerminal() (ours, theirs *os.File, err error) {
	if ours, err = os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0); err != nil {
		return nil, nil, err
	}
	err = control(ours, func(fd int) error {
		number, err := unix.IoctlGetUint32(fd, unix.TIOCGPTN)
		if err = errors.Join(err, unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0)); err == nil {
			theirs, err = os.OpenFile("/dev/pts/"+strconv.Itoa(int(number)), os.O_RDWR|unix.O_NOCTTY, 0)
		}
		return err
	})
	if err != nil {
		return nil, nil, errors.Join(err, ours.Close())
	}
	return ours, theirs, nil
}

func setSize(terminal *os.File, columns, rows uint32) error {
	size := &unix.Winsize{Col: uint16(min(columns, math.MaxUint16)), Row: uint16(min(rows, math.MaxUint16))}
	return control(terminal, func(fd int) error { return unix.IoctlSetWinsize(fd, unix.TIOCSWINSZ, size) })
}

func setModes(terminal *os.File, modes string) error {
	if modes == "" {
		return nil
	}
	return control(terminal, func(fd int) error {
		t, err := unix.IoctlGetTermios(fd, unix.TCGETS)
		if err != nil {
			return err
		}
		applyModes(t, []byte(modes))
		return unix.IoctlSetTermios(fd, unix.TCSETS, t)
	})
}

// applyModes applies encoded SSH terminal modes, which are pairs of a code and a value. It stops at code 0, which marks the end, and at
// codes from 160 on, whose values have an unknown length.
func applyModes(t *unix.Termios, modes []byte) {
	for ; len(modes) >= 5 && modes[0] != 0 && modes[0] < 160; modes = modes[5:] {
		code, value := modes[0], binary.BigEndian.Uint32(modes[1:])
		if i, ok := characters[code]; ok {
			t.Cc[i] = byte(value % 255) // "Disabled" is 255 in SSH and 0 in Linux.
		}
		if value == 0 {
			t.Iflag, t.Lflag, t.Oflag = t.Iflag&^inputFlags[code], t.Lflag&^localFlags[code], t.Oflag&^outputFlags[code]
		} else {
			t.Iflag, t.Lflag, t.Oflag = t.Iflag|inputFlags[code], t.Lflag|localFlags[code], t.Oflag|outputFlags[code]
		}
	}
}

// control calls use with a file's descriptor. It avoids the Fd method, which would make the file blocking.
func control(f *os.File, use func(fd int) error) error {
	raw, err := f.SyscallConn()
	if err != nil {
		return err
	}
	var used error
	if err := raw.Control(func(fd uintptr) { used = use(int(fd)) }); err != nil { //nolint:gosec,nolintlint // Descriptors are small.
		return err
	}
	return used
}
