package objects

import (
	"archive/tar"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/minio/minio-go/v7"
)

// The archive contains a folder for each bucket, followed by the bucket's objects as files. An object whose key is not a valid path is
// stored in oddFolder. All other S3 metadata is stored in extended attributes, which every tar implementation accepts.
const (
	// oddFolder is the archive folder for objects whose keys are not valid paths. Its name contains an underscore, so it cannot collide
	// with a bucket name.
	oddFolder = "odd_keys"

	attribute       = "SCHILY.xattr.user.s3."
	keyAttribute    = attribute + "key"
	tagsAttribute   = attribute + "tags"
	policyAttribute = attribute + "policy"
	// scopeAttribute is set on a bucket's folder, to serverScope or folderScope.
	scopeAttribute = attribute + "scope"
	serverScope    = "server"
	folderScope    = "folder"

	userMetadata = "x-amz-meta-"
	// maxName is the maximum length in bytes of a path element that file systems accept.
	maxName = 255
)

// keptHeaders are the headers that S3 stores with an object, in addition to user metadata.
var keptHeaders = []string{
	"cache-control", "content-disposition", "content-encoding", "content-language", "content-type", "expires", "x-amz-website-redirect-location",
}

func (s *Store) scope() string {
	if s.wholeServer() {
		return serverScope
	}
	return folderScope
}

func (s *Store) bucketMember(bucket, policy string) *tar.Header {
	now := time.Now().Truncate(time.Second) // Otherwise the time is rounded into the future, and tar warns.
	h := &tar.Header{Typeflag: tar.TypeDir, Name: bucket + "/", Mode: 0o755, ModTime: now, PAXRecords: map[string]string{scopeAttribute: s.scope()}}
	if policy != "" {
		h.PAXRecords[policyAttribute] = policy
	}
	return h
}

// A namer assigns archive paths to the objects of one bucket. It expects keys in S3's listing order.
type namer struct {
	bucket string
	// files holds the earlier keys that are prefixes of the last key. They are needed to detect a key below a file, because a path in the
	// archive cannot be both a file and a folder.
	files []string
}

// member returns the tar header for an S3 object. key is relative to the Store's prefix.
func (n *namer) member(key string, info minio.ObjectInfo, header http.Header, tags string) *tar.Header {
	h := &tar.Header{Typeflag: tar.TypeReg, Name: n.bucket + "/" + key, Mode: 0o644, Size: info.Size, ModTime: info.LastModified, PAXRecords: map[string]string{}}
	if !n.isPath(key) {
		h.Name = fmt.Sprintf("%s/%s/%x", oddFolder, n.bucket, sha256.Sum256([]byte(key)))
		h.PAXRecords[keyAttribute] = "/" + key // The slash keeps the value non-empty: tar drops empty records.
	}
	for name, values := range header {
		if name = strings.ToLower(name); strings.HasPrefix(name, userMetadata) || slices.Contains(keptHeaders, name) {
			h.PAXRecords[attribute+name] = strings.Join(values, ",")
		}
	}
	if tags != "" {
		h.PAXRecords[tagsAttribute] = tags
	}
	return h
}

func (n *namer) isPath(key string) bool {
	n.files = slices.DeleteFunc(n.files, func(file string) bool { return !strings.HasPrefix(key, file) })
	belowFile := slices.ContainsFunc(n.files, func(file string) bool { return strings.HasPrefix(key, file+"/") })
	long := slices.ContainsFunc(strings.Split(key, "/"), func(name string) bool { return len(name) > maxName })
	if belowFile || long || key == "." || !fs.ValidPath(key) || strings.ContainsFunc(key, unicode.IsControl) {
		return false
	}
	n.files = append(n.files, key)
	return true
}

// keyOf returns the object key, relative to the Store's prefix, of an archive member. bucket is the name of the bucket folder that precedes
// the member in the archive.
func keyOf(h *tar.Header, bucket string) (string, error) {
	key, ok := strings.CutPrefix(h.Name, bucket+"/")
	if odd, isOdd := h.PAXRecords[keyAttribute]; isOdd {
		key, ok = strings.CutPrefix(odd, "/")
	}
	if !ok || bucket == "" || h.Typeflag != tar.TypeReg {
		return "", fmt.Errorf("the archive entry %.100q is not a bucket object", h.Name)
	}
	return key, nil
}

// optionsOf returns the upload options that restore the S3 metadata and tags of an archive member.
func optionsOf(h *tar.Header) (minio.PutObjectOptions, error) {
	get := func(name string) string { return h.PAXRecords[attribute+name] }
	o := minio.PutObjectOptions{
		CacheControl: get("cache-control"), ContentDisposition: get("content-disposition"), ContentEncoding: get("content-encoding"),
		ContentLanguage: get("content-language"), ContentType: get("content-type"), WebsiteRedirectLocation: get("x-amz-website-redirect-location"),
		UserMetadata: map[string]string{}, UserTags: map[string]string{}, DisableContentSha256: true,
	}
	o.Expires, _ = http.ParseTime(get("expires")) // Ignore the error: most objects have no Expires header.
	for name, value := range h.PAXRecords {
		if strings.HasPrefix(name, attribute+userMetadata) {
			o.UserMetadata[strings.TrimPrefix(name, attribute)] = value
		}
	}
	tags, err := url.ParseQuery(h.PAXRecords[tagsAttribute])
	if err != nil {
		return o, errors.New("the archive has tags that cannot be read")
	}
	for name := range tags {
		o.UserTags[name] = tags.Get(name)
	}
	return o, nil
}
