package revision

import (
	"bytes"
	"context"
	"crypto/sha1"
	"encoding/hex"
	"fmt"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
)

// workTreeReader reads the files of a work tree with the line endings that a commit would store. With
// core.autocrlf or an eol attribute, the disk has CRLF, which no controller ever sees.
type workTreeReader struct {
	ctx context.Context
	// dir is the top of the repository or submodule, and prefix its path in the tree.
	dir, prefix    string
	readFromDisk   func(*entry) ([]byte, error)
	storesLFByPath sync.Map
}

// readUnchanged reads a file whose id comes from the index.
func (c *workTreeReader) readUnchanged(e *entry) ([]byte, error) {
	data, err := c.readFromDisk(e)
	if IsArchive(e.path) { // It contains CRLF by chance, and converting it is slow.
		return data, err
	}
	if lf, differs := withLF(data); differs && blobID(lf) == e.id {
		return lf, err
	}
	return data, err
}

// readEdited reads a modified or untracked file.
func (c *workTreeReader) readEdited(e *entry) ([]byte, error) {
	data, err := c.readFromDisk(e)
	lf, differs := withLF(data)
	if !differs {
		return data, err
	}
	converted, known := c.storesLFByPath.Load(e.path)
	if !known {
		converted = c.storesLF(strings.TrimPrefix(e.path, c.prefix), lf)
		c.storesLFByPath.Store(e.path, converted)
	}
	if converted == true {
		return lf, err
	}
	return data, err
}

// storesLF asks git whether `git add` would store the file with the content lf. If git fails, the file
// is taken as it is.
func (c *workTreeReader) storesLF(name string, lf []byte) bool {
	if id, err := git.Run(c.ctx, c.dir, "hash-object", "--", name); err != nil || id != blobID(lf) {
		return false
	}
	// Automatic conversion skips a file that was committed with CRLF. hash-object misses that, because
	// it does not read the index.
	info, err := git.Run(c.ctx, c.dir, "--literal-pathspecs", "ls-files", "--eol", "--", name)
	if err != nil {
		return false
	}
	info, _, _ = strings.Cut(info, "\t")
	committedCRLF := strings.HasPrefix(info, "i/crlf") || strings.HasPrefix(info, "i/mixed")
	forcesText := strings.Contains(info, "attr/text") && !strings.Contains(info, "attr/text=auto")
	return forcesText || !committedCRLF
}

func withLF(data []byte) (lf []byte, differs bool) {
	crlf := []byte("\r\n")
	if !bytes.Contains(data, crlf) {
		return data, false
	}
	return bytes.ReplaceAll(data, crlf, []byte("\n")), true
}

func blobID(data []byte) string {
	sum := sha1.New()
	fmt.Fprintf(sum, "blob %d\x00", len(data))
	sum.Write(data)
	return hex.EncodeToString(sum.Sum(nil))
}
