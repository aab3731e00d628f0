//go:build unix

package up_test

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

var filesWithScripts = map[string]string{
	"compose.yaml": `name: shop
services:
  web:
    image: x
    environment: {MOTD: "${MOTD}"}
    env_file: common.env
    volumes: ["./init:/init:ro", "./plain.sh:/plain.sh:ro"]
    configs: [tool, {source: tool, target: /declared, mode: 0555}]
configs: {tool: {file: tool.sh}}
`,
	".env": "MOTD=\"good\nmorning\"\n", "common.env": "BANNER=\"one\ntwo\"\n",
	"init/seed.sh": "#!/bin/sh\n", "init/marked": "no header\n", "plain.sh": "#!/bin/sh\n", "tool.sh": "#!/bin/sh\n",
}

// convertToWindows changes the working tree to that of Git for Windows, as WSL sees it: with CRLF, every file executable, and the link
// init/link as a text file.
func (c *cluster) convertToWindows() {
	c.git("config", "core.fileMode", "false")
	for name, content := range filesWithScripts {
		c.write(map[string]string{name: strings.ReplaceAll(content, "\n", "\r\n")})
		c.check(os.Chmod(name, 0o777))
	}
	if target, err := os.Readlink("init/link"); err == nil {
		c.check(os.Remove("init/link"))
		c.write(map[string]string{"init/link": target})
	}
}

func TestEveryCheckoutOfACommitGivesTheSameManifest(t *testing.T) {
	c := newCheckout(t, filesWithScripts)
	c.check(os.Chmod("init/marked", 0o755), os.Symlink("../tool.sh", "init/link"))
	c.git("add", "--all")
	c.wantExit(writeManifest, 0)
	onLinux, e, _ := c.manifest()
	var executables []string
	for _, f := range e.Spec.Services[0].Files {
		if f.Executable {
			executables = append(executables, f.Path)
		}
	}
	if diff := cmp.Diff([]string{"/declared", "/init/marked"}, executables); diff != "" {
		t.Errorf("the executables differ (-want +got):\n%s", diff)
	}

	c.convertToWindows()
	c.check(os.Remove(manifestFile))
	c.wantExit(writeManifest, 0, "git update-index --chmod=+x ./init/seed.sh")
	if onWindows, _, _ := c.manifest(); onWindows != onLinux {
		t.Errorf("the manifests differ (-Linux +Windows):\n%s", cmp.Diff(onLinux, onWindows))
	}
}

func TestAManifestOfV090CanBeRegenerated(t *testing.T) {
	released, err := os.ReadFile("testdata/v0.9.0/windows-checkout.yaml")
	c := newCheckout(t, filesWithScripts)
	c.check(err)
	c.write(map[string]string{manifestFile: string(released)})
	c.wantExit(checkManifest, 1, "is out of date: run this command without --check")
	c.wantExit(writeManifest, 0)
	c.wantExit(checkManifest, 0, "is up to date")
}
