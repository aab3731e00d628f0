package compose

import (
	"io/fs"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
)

// dockerAddresses are the IP addresses and hostnames that work only under docker, each with advice.
var dockerAddresses = []struct {
	pattern *regexp.Regexp
	text    string
}{
	{
		regexp.MustCompile(`\b127\.0\.0\.11\b`),
		"docker's resolver 127.0.0.11, which does not exist in an environment: remove that line and use the service's name directly. Alternatively, use the nameserver in /etc/resolv.conf",
	},
	{regexp.MustCompile(`\b(host|gateway)\.docker\.internal\b`), "docker's hostname for your computer, which an environment cannot reach"},
}

// labelProxies are the proxies that discover their routes through docker's socket.
var labelProxies = []string{"traefik", "nginx-proxy", "caddy-docker-proxy"}

// insteadOfHost returns the remedy for a mount of the host's system files.
func (s *service) insteadOfHost(b bind) string {
	if image, _ := nameAndTag(s.in.Image); slices.Contains(labelProxies, image) && filepath.Base(b.Source) == "docker.sock" {
		return "this proxy has no routes without the docker socket. Disable the proxy with a profile, and use the platform's routing, such as --expose web --route web/api=api"
	}
	return "remove the mount"
}

// maxSearched is the maximum number of files to read in a mounted directory. A larger directory is unlikely to hold configuration.
const maxSearched = 200

// dockerOnly warns about docker-specific IP addresses and hostnames in a service's configuration. It never quotes the configuration, which
// may be secret.
func (s *service) dockerOnly() {
	for _, name := range slices.Sorted(maps.Keys(s.in.Environment)) {
		if value := s.in.Environment[name]; value != nil {
			s.search("environment", name, *value)
		}
	}
	s.search("command", "the command", strings.Join(s.in.Command, " "))
	for _, use := range s.in.Configs {
		config := s.project.Configs[use.Source]
		s.search("configs", use.Source, config.Content)
		s.searchFile("configs", config.File)
	}
	for _, mount := range s.project.mountsOf(s.in) {
		if mount.Type != types.VolumeTypeBind || !s.project.holds(mount.Source) {
			continue
		}
		for _, file := range settingsIn(mount) {
			s.searchFile("volumes", file)
		}
	}
}

// settingsIn returns a mounted file, or the files of a directory that is mounted at a typical configuration path.
func settingsIn(mount types.ServiceVolumeConfig) (files []string) {
	ofSettings := strings.Contains(mount.Target, "/etc/") || strings.Contains(mount.Target, "conf")
	_ = filepath.WalkDir(mount.Source, func(file string, entry fs.DirEntry, err error) error { // Ignore read errors: they are reported when the files are sent.
		switch {
		case err != nil:
			return err
		case entry.IsDir() && !ofSettings, len(files) == maxSearched:
			return fs.SkipAll
		case entry.Type().IsRegular():
			files = append(files, file)
		}
		return nil
	})
	return files
}

func (s *service) searchFile(key, file string) {
	if file == "" {
		return
	}
	if content, err := readSmall(file); err == nil {
		s.search(key, s.project.displayPath(file), string(content))
	}
}

func (s *service) search(key, where, text string) {
	for line := range strings.Lines(text) {
		for _, address := range dockerAddresses {
			if !strings.HasPrefix(strings.TrimSpace(line), "#") && address.pattern.MatchString(line) {
				s.changed(key, "%s contains %s", where, address.text)
			}
		}
	}
}
