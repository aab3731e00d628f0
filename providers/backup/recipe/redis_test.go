package recipe

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"net"
	"strings"
	"testing"
)

// answering starts a fake Redis server that responds to each command line in replies. It rejects all other commands as unknown.
func answering(t *testing.T, replies map[string]string) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		defer conn.Close() //nolint:errcheck // The client has left.
		for in := (respReader{bufio.NewReader(conn)}); ; {
			command, err := in.texts()
			if err != nil {
				return
			}
			_, _ = conn.Write([]byte(cmp.Or(replies[strings.Join(command, " ")], "-ERR unknown command\r\n")))
		}
	}()
	return listener.Addr().String()
}

func TestAPersistentRedisWithSearchIndexesIsNotDumped(t *testing.T) {
	const (
		list, save, appendOnly = "FT._LIST", "CONFIG GET save", "CONFIG GET appendonly"
		index                  = "*1\r\n+products\r\n"
		never, noLog           = "*2\r\n$4\r\nsave\r\n$0\r\n\r\n", "*2\r\n$10\r\nappendonly\r\n$2\r\nno\r\n"
	)
	for name, tc := range map[string]struct {
		replies map[string]string
		refused bool
	}{
		"no module":          {},
		"no index":           {replies: map[string]string{list: "*0\r\n"}},
		"it saves nothing":   {replies: map[string]string{list: index, save: never, appendOnly: noLog}},
		"snapshots":          {replies: map[string]string{list: index, save: "*2\r\n$4\r\nsave\r\n$6\r\n3600 1\r\n", appendOnly: noLog}, refused: true},
		"a log":              {replies: map[string]string{list: index, save: never, appendOnly: "*2\r\n$10\r\nappendonly\r\n$3\r\nyes\r\n"}, refused: true},
		"CONFIG is disabled": {replies: map[string]string{list: index}, refused: true},
	} {
		err := redis{target: Target{Host: answering(t, tc.replies)}}.MayDump(t.Context())
		if (err != nil) != tc.refused || tc.refused && !strings.Contains(err.Error(), `search index "products"`) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestOnlyAFailedWriteOfTheRestoredKeysIsAnError(t *testing.T) {
	for reply, want := range map[string]error{"+OK\r\n": nil, "-NOPERM no\r\n": nil, "-ERR unknown command\r\n": nil, "-ERR\r\n": errUnsaved} {
		server := redis{target: Target{Host: answering(t, map[string]string{"SAVE": reply, "INFO persistence": "$2\r\nok\r\n"})}}
		if err := server.with(t.Context(), func(c *redisConn) error { return c.save(t.Context()) }); !errors.Is(err, want) {
			t.Errorf("%q: got %v, want %v", reply, err, want)
		}
	}
}

func TestARedisThatCannotSaveCountsAsOutOfSpace(t *testing.T) {
	for cause, want := range map[error]bool{errUnsaved: true, refusalError("MISCONF Errors writing to the AOF file"): true, refusalError("NOPERM no"): false} {
		if got := OutOfSpace(fmt.Errorf("cannot restore: %w", cause)); got != want {
			t.Errorf("%v: got %t, want %t", cause, got, want)
		}
	}
}
