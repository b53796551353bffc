package fetch

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
)

// cache is a folder that concurrent runs can share without locks, as each file is renamed into place:
//
//	charts/SHA256    a chart, an artifact or a file
//	git/COMMIT/      a bare repository with that commit
//	requests/SHA256  the cacheEntry of a request
//	releases/SHA256  the summary of a release's content
//	tmp/             downloads in progress
type cache struct{ dir string }

// cacheEntry is the result of a request.
type cacheEntry struct {
	// Digest is the SHA-256 of the content, or a commit.
	Digest string `json:"digest"`
	// Resolved is what a mutable reference, such as a branch or a version range, pointed to. It is
	// otherwise empty.
	Resolved string `json:"resolved,omitempty"`
}

func (e cacheEntry) isMutable() bool { return e.Resolved != "" }

var fullDigest = regexp.MustCompile(`^([0-9a-f]{40}|[0-9a-f]{64})$`)

func newCache(dir string) cache {
	dir = cmp.Or(dir, os.Getenv("ROLLOUT_PIN_CACHE"))
	if dir == "" {
		user, err := os.UserCacheDir()
		if err != nil {
			return cache{}
		}
		dir = filepath.Join(user, "rollout-pin", "sources")
	}
	if absolute, err := realpath.Abs(dir); err == nil {
		dir = absolute
	}
	return cache{dir}
}

func digestOf(data []byte) string { return fmt.Sprintf("%x", sha256.Sum256(data)) }

func (c cache) requestPath(r request) string {
	return filepath.Join(c.dir, "requests", digestOf(fmt.Appendf(nil, "%q %q %q%s", r.kind, r.source, r.version, r.variant)))
}

func (c cache) gitDir(commit string) string { return filepath.Join(c.dir, "git", commit) }

func (c cache) lookup(r request) (cacheEntry, bool) {
	var e cacheEntry
	if c.dir == "" {
		return e, false
	}
	data, err := os.ReadFile(c.requestPath(r))
	ok := err == nil && json.Unmarshal(data, &e) == nil && fullDigest.MatchString(e.Digest)
	return e, ok
}

func (c cache) storeEntry(r request, e cacheEntry) error {
	data, err := json.Marshal(e)
	if err != nil {
		return err
	}
	return c.write(c.requestPath(r), data)
}

// content returns nil for a file that is missing or damaged.
func (c cache) content(digest string) []byte {
	if !fullDigest.MatchString(digest) {
		return nil
	}
	data, err := os.ReadFile(filepath.Join(c.dir, "charts", digest))
	if err != nil || digestOf(data) != digest {
		return nil
	}
	return data
}

func (c cache) storeContent(data []byte) (digest string, err error) {
	digest = digestOf(data)
	return digest, c.write(filepath.Join(c.dir, "charts", digest), data)
}

func (c cache) write(path string, data []byte) error {
	return c.withTempDir(func(dir string) error {
		temp := filepath.Join(dir, "file")
		if err := os.WriteFile(temp, data, 0o600); err != nil {
			return cacheError(err)
		}
		return moveIntoPlace(temp, path)
	})
}

func (c cache) withTempDir(use func(dir string) error) error {
	if c.dir == "" {
		return cacheError(errors.New("there is no home directory"))
	}
	parent := filepath.Join(c.dir, "tmp")
	if err := os.MkdirAll(parent, 0o700); err != nil {
		return cacheError(err)
	}
	dir, err := os.MkdirTemp(parent, "")
	if err != nil {
		return cacheError(err)
	}
	defer func() { _ = os.RemoveAll(dir) }() // a leftover is never read
	return use(dir)
}

func moveIntoPlace(temp, path string) error {
	if err := cmp.Or(os.MkdirAll(filepath.Dir(path), 0o700), os.Rename(temp, path)); err != nil {
		return cacheError(err)
	}
	return nil
}

func cacheError(err error) error {
	return fmt.Errorf("cannot write the cache: %w; set ROLLOUT_PIN_CACHE to a writable folder", err)
}
