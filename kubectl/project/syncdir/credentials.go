package syncdir

import (
	"bytes"
	"context"
	"io/fs"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

var (
	// templateSuffixes end the names of env files that have placeholders instead of values.
	templateSuffixes = []string{".example", ".sample", ".template", ".dist"}
	// envFileName matches the names of env files, and of the copies that users and editors leave beside them, such as .env-old and .env~.
	envFileName = regexp.MustCompile(`^[.](env|envrc|flaskenv|dev[.]vars)([^a-z]|$)|[.]env([.](local|bak|old|orig)|~)?$`)
	// keyStoreSuffixes end the names of files that hold private keys in formats other than PEM.
	keyStoreSuffixes = []string{".p12", ".pfx", ".jks", ".keystore", ".ppk"}
	// serviceAccountKey matches a JSON key file, such as that of a Google Cloud service account.
	serviceAccountKey = regexp.MustCompile(`"private_key"\s*:\s*"-----BEGIN `)
)

// IsCredential reports whether a file or directory is kept out of images unless git tracks it. That applies to the keys that sync
// withholds, and also to env files and private keys, which sync sends because they do not leave the environment.
func IsCredential(local string, info fs.FileInfo) bool {
	name := strings.ToLower(info.Name())
	return isKey(name) || !info.IsDir() && (isEnvFile(name) || isKeyStore(name) || isPrivateKey(local, name, info))
}

func isEnvFile(name string) bool {
	return !slices.Contains(templateSuffixes, path.Ext(name)) && envFileName.MatchString(name)
}

// isKeyStore reports whether a name is that of a key store. A trust store has the same format, but holds only certificates.
func isKeyStore(name string) bool {
	return slices.Contains(keyStoreSuffixes, path.Ext(name)) && !strings.Contains(name, "trust")
}

// isPrivateKey reports whether a file is a private key. It does not read source files, because libraries quote keys in their comments and
// do not work without those files.
func isPrivateKey(local, name string, info fs.FileInfo) bool {
	switch extension := path.Ext(name); {
	case extension == ".key": // Such a file may have only random bytes, as Rails' master.key does.
		text := readKeyCandidate(local, info)
		return HasPrivateKey(text) || len(text) > 0 && !bytes.Contains(text, []byte("PUBLIC KEY"))
	case mayHoldKey(name), extension == ".p8":
		return HasPrivateKey(readKeyCandidate(local, info))
	case extension == ".json":
		return serviceAccountKey.Match(readKeyCandidate(local, info))
	case extension == "", extension == name: // ssh-keygen accepts any name. A script that only quotes a key starts differently.
		text := readKeyCandidate(local, info)
		return bytes.HasPrefix(text, []byte("-----BEGIN ")) && HasPrivateKey(text)
	default:
		return false
	}
}

// An Index answers which paths git tracks. It lists each repository once. The zero value is ready to use.
type Index struct {
	repositories map[string]*repository
}

// Tracks reports whether the innermost repository that contains a path tracks that path, or any file below it.
func (x *Index) Tracks(ctx context.Context, local string) (bool, error) {
	dir := RootOf(filepath.Dir(local))
	if !isRepository(dir) {
		return false, nil
	}
	r := x.repositories[dir]
	if r == nil {
		var err error
		r, err = openRepository(ctx, dir, false)
		if err == nil {
			_, err = r.tracks(ctx, dir) // This caches all tracked paths.
		}
		if err != nil {
			return false, err
		}
		if x.repositories == nil {
			x.repositories = map[string]*repository{}
		}
		x.repositories[dir] = r
	}
	return r.tracked[r.keyOf(local)], nil
}
