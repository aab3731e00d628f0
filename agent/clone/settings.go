package clone

import (
	"bytes"
	"context"
	"encoding/pem"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/go-git/go-git/v5/plumbing/format/config"
	"golang.org/x/crypto/x509roots/fallback/bundle"
)

// The agent's git settings are in a separate file under .git, which the configs of the clone and its submodules include.
const supportFolder, settingsFile = "steading", "config"

// systemCAs are the paths of the CA bundles of common distributions.
var systemCAs = []string{"/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem"}

// settings are the git configuration that is needed to reach the server.
type settings struct {
	pairs [][2]string
	// file is the config file that contains the pairs. authorities is the path of a CA bundle, if the image's bundle is insufficient.
	file, authorities string
}

func (c clone) writeSettings(ctx context.Context, dir string) (settings, error) {
	s := settings{file: filepath.Join(dir, settingsFile)}
	add := func(key, value string) { s.pairs = append(s.pairs, [2]string{key, value}) }
	if err := os.MkdirAll(dir, 0o777); err != nil { //nolint:gosec // git creates directories with this mode.
		return s, err
	}
	add("credential.helper", c.agent+" credential")
	if server := c.scheme + "://" + strings.TrimSuffix(c.host+":"+c.port, ":") + "/"; c.bySSH() {
		add("core.sshCommand", c.agent+" ssh")
		add("ssh.variant", "ssh")
	} else {
		// Rewrite SSH URLs of the same host to the repository's HTTP(S) URL. Submodules often use such URLs, and there is no SSH key.
		add("url."+server+".insteadOf", "git@"+c.host+":")
		add("url."+server+".insteadOf", "ssh://git@"+c.host+"/")
		if c.secret.read(keyCA) != "" {
			add("http."+server+".sslCAInfo", c.secret.file(keyCA))
		}
	}
	if authorities := c.authorities(ctx); authorities != nil {
		s.authorities = filepath.Join(dir, "ca.pem")
		add("http.sslCAInfo", s.authorities)
		if err := writeIfChanged(s.authorities, authorities); err != nil {
			return s, err
		}
	}
	all, text := config.New(), &bytes.Buffer{}
	for _, p := range s.pairs {
		section, subsection, name := splitKey(p[0])
		all.AddOption(section, subsection, name, p[1])
	}
	if err := config.NewEncoder(text).Encode(all); err != nil {
		return s, err
	}
	return s, writeIfChanged(s.file, text.Bytes())
}

// authorities returns a bundle of the Secret's CA and the image's CAs, or Mozilla's CAs if the image has none. It returns nil if git needs
// no extra bundle.
func (c clone) authorities(ctx context.Context) []byte {
	if c.git == "" {
		return nil
	}
	ask := exec.CommandContext(ctx, c.git, "config", "--path", "http.sslCAInfo") //nolint:gosec // The image's git.
	ask.Dir = "/"
	configured, _ := ask.Output()
	var all []byte
	for _, file := range append([]string{os.Getenv("GIT_SSL_CAINFO"), strings.TrimSpace(string(configured))}, systemCAs...) {
		if all, _ = os.ReadFile(file); len(all) > 0 { //nolint:gosec // The image's own files.
			break
		}
	}
	own := c.secret.read(keyCA)
	if len(all) > 0 && own == "" {
		return nil
	}
	if len(all) == 0 {
		for root := range bundle.Roots() {
			if root.Constraint == nil {
				all = append(all, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate})...)
			}
		}
	}
	return append(all, "\n"+own+"\n"...)
}

// writeIfChanged writes a file only if its content differs, so an up-to-date file needs no free space.
func writeIfChanged(file string, content []byte) error {
	if has, _ := os.ReadFile(file); bytes.Equal(has, content) { //nolint:gosec // The agent's own file.
		return nil
	}
	return replace(file, content)
}

func replace(file string, content []byte) error {
	if err := os.WriteFile(file+".new", content, 0o666); err != nil { //nolint:gosec // git creates files with this mode.
		return err
	}
	return os.Rename(file+".new", file)
}

// include adds an include of the settings file to a repository's config.
func include(gitDir, settings string) error {
	file := filepath.Join(gitDir, "config")
	has, err := os.ReadFile(file) //nolint:gosec // The clone's own file.
	if err != nil || bytes.Contains(has, []byte(supportFolder+"/"+settingsFile)) {
		return err
	}
	text := bytes.NewBuffer(append(has, '\n'))
	if err := config.NewEncoder(text).Encode(config.New().AddOption("include", "", "path", settings)); err != nil {
		return err
	}
	return replace(file, text.Bytes())
}

// splitKey splits a key of git's config, whose subsection may have dots.
func splitKey(key string) (section, subsection, name string) {
	first, last := strings.Index(key, "."), strings.LastIndex(key, ".")
	return key[:first], key[min(first+1, last):last], key[last+1:]
}
