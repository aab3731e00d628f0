package datastores

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"strconv"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// defaultBucketSize is the default size limit for the dump of an external bucket. Up to this size, the parts of its upload fit into memory.
const defaultBucketSize = "50Gi"

var bucketSize = regexp.MustCompile(`^([1-9][0-9]{0,3})([GT])i$`)

// External reports whether the store is a bucket outside the environment.
func (s Store) External() bool { return steading.Store(s).External() }

func (s Store) validateBucket() error {
	if !s.External() {
		for _, name := range []string{"bucket", "prefix", "size"} {
			if s.Options[name] != "" {
				return fmt.Errorf(`the option %q needs the option "endpoint": without an endpoint, all buckets of the server in the environment are backed up`, name)
			}
		}
		return nil
	}
	u, err := url.Parse(s.Options["endpoint"])
	switch {
	case err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Hostname() == "" || u.User != nil || strings.Trim(u.Path, "/")+u.RawQuery+u.Fragment != "":
		return errors.New(`the option "endpoint" must be a URL without path or password, such as https://s3.example.com`)
	case s.Options["bucket"] == "" || strings.Contains(s.Options["bucket"], "/"):
		return errors.New(`when "endpoint" is set, the option "bucket" must name one bucket; use the option "prefix" for a path in the bucket`)
	case s.Options["port"] != "":
		return errors.New(`the option "port" cannot be combined with "endpoint": put the port in the endpoint URL`)
	case s.Room() == 0:
		return fmt.Errorf(`the option "size" must be a whole number of Gi or Ti, such as 200Gi, not %q`, s.Options["size"])
	default:
		return nil
	}
}

// In returns the data store with {tenant} and {environment} replaced in its bucket and prefix options, so that each copy of an environment
// has its own bucket or prefix.
func (s Store) In(tenant, environment string) Store {
	if !s.External() {
		return s
	}
	names := strings.NewReplacer("{tenant}", tenant, "{environment}", environment)
	s.Options = maps.Clone(s.Options)
	for _, option := range []string{"bucket", "prefix"} {
		if value, ok := s.Options[option]; ok {
			s.Options[option] = names.Replace(value)
		}
	}
	return s
}

// Prefix returns the store's folder in an external bucket, with a trailing slash, or "" for the whole bucket.
func (s Store) Prefix() string {
	if prefix := strings.Trim(s.Options["prefix"], "/"); prefix != "" {
		return prefix + "/"
	}
	return ""
}

// Room returns the size limit of an external bucket in bytes, or 0 if the size option is invalid.
func (s Store) Room() int64 {
	parts := bucketSize.FindStringSubmatch(cmp.Or(s.Options["size"], defaultBucketSize))
	if parts == nil {
		return 0
	}
	n, _ := strconv.ParseInt(parts[1], 10, 64) // Cannot fail: the number has at most four digits.
	if parts[2] == "T" {
		return n << 40
	}
	return n << 30
}

// Location names the objects of a valid external store, as HOST/BUCKET/PREFIX/. It is "" for other stores.
func (s Store) Location() string {
	u, err := url.Parse(s.Options["endpoint"])
	if err != nil || u.Host == "" {
		return ""
	}
	host := strings.TrimSuffix(strings.TrimSuffix(strings.ToLower(u.Host), ":443"), ":80")
	if strings.HasSuffix(host, ".amazonaws.com") { // Normalize the host: an AWS bucket has many endpoints.
		host = "s3.amazonaws.com"
	}
	return host + "/" + s.Options["bucket"] + "/" + s.Prefix()
}

// Overlap reports whether two results of [Store.Location] can contain the same object.
func Overlap(a, b string) bool {
	return a != "" && b != "" && (strings.HasPrefix(a, b) || strings.HasPrefix(b, a))
}
