package process

import (
	"strings"
	"testing"
)

func TestCommandLines(t *testing.T) {
	for line, want := range map[string]struct{ wantsInit, isInit bool }{
		"bash":                           {wantsInit: true},
		"/bin/sh,-l":                     {wantsInit: true},
		"python3.12":                     {wantsInit: true},
		"docker-entrypoint.sh,node":      {wantsInit: true},
		"/bin/sh,-c,exec sleep infinity": {wantsInit: true},
		"docker-entrypoint.sh,postgres":  {},
		"/start.sh,bash":                 {},
		"bash,/start.sh":                 {},
		"sh,-c,cron && tail -f log":      {},
		"terraform,init":                 {},
		"/app/init-db":                   {},
		"":                               {},
		"/init,bash":                     {isInit: true},
		"/usr/sbin/init":                 {isInit: true},
		"/lib/systemd/systemd,--system":  {isInit: true},
		"sh,-c,setup; exec /init":        {isInit: true},
	} {
		command := strings.FieldsFunc(line, func(r rune) bool { return r == ',' })
		if WantsInit(command) != want.wantsInit || IsInit(command) != want.isInit {
			t.Errorf("%q: wants an init %t, is one %t; want %+v", command, WantsInit(command), IsInit(command), want)
		}
	}
}
