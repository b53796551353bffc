package revision

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
)

// Limits of an archive, which is unpacked in memory.
const (
	MaxArchiveBytes = 256 << 20
	MaxArchiveFiles = 200_000
)

var errArchiveTooLarge = fmt.Errorf("it contains more than %d MiB or %d files; unpack it and name the folder", MaxArchiveBytes>>20, MaxArchiveFiles)

// ErrEncrypted is the error for a member of a zip archive that has a password.
var ErrEncrypted = errors.New("the archive is encrypted with a password")

// FromFiles returns a tree of files in memory, by path.
func FromFiles(files map[string][]byte) *Tree {
	x := fileIndex{}
	for name, data := range files {
		x.add(name, 0, "", func(*entry) ([]byte, error) { return data, nil })
	}
	return x.tree()
}

// IsArchive reports whether the name is that of a tar or zip archive.
func IsArchive(name string) bool {
	return slices.ContainsFunc([]string{".tar", ".tar.gz", ".tgz", ".zip"}, func(suffix string) bool {
		return strings.HasSuffix(strings.ToLower(name), suffix)
	})
}

// HoldsArchive reports whether the content of a file on disk begins like a tar or zip archive.
func HoldsArchive(name string) bool {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return false
	}
	f, err := os.Open(name)
	if err != nil {
		return false
	}
	defer f.Close()
	in := bufio.NewReader(f)
	head, _ := in.Peek(4) // A shorter file is not an archive.
	if string(head) == "PK\x03\x04" {
		return true
	}
	var content io.Reader = in
	if bytes.HasPrefix(head, []byte{0x1f, 0x8b}) {
		if content, err = gzip.NewReader(in); err != nil {
			return false
		}
	}
	_, err = tar.NewReader(content).Next()
	return err == nil
}

// ArchiveFile is like Archive, for a file on disk.
func ArchiveFile(name string) (*Tree, error) {
	if info, err := os.Stat(name); err == nil && info.Size() > MaxFileBytes {
		return nil, fmt.Errorf("cannot unpack the archive: %w", errArchiveTooLarge)
	}
	data, err := os.ReadFile(name)
	if err != nil {
		return nil, errors.Unwrap(err)
	}
	return Archive(data)
}

// Archive returns the tree of a zip archive, or of a tar archive that may be gzipped.
func Archive(data []byte) (*Tree, error) {
	u := &unpacker{fileIndex: fileIndex{}}
	unpack := u.tar
	if bytes.HasPrefix(data, []byte("PK")) {
		unpack = u.zip
	}
	if err := unpack(data); err != nil {
		return nil, fmt.Errorf("cannot unpack the archive: %w", err)
	}
	return u.tree(), nil
}

type unpacker struct {
	fileIndex
	totalBytes, members int64
}

func (u *unpacker) tar(data []byte) error {
	var in io.Reader = bytes.NewReader(data)
	if unzipped, err := gzip.NewReader(bytes.NewReader(data)); err == nil {
		in = unzipped
	}
	for r := tar.NewReader(in); ; {
		h, err := r.Next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		case h.Typeflag == tar.TypeReg:
			err = u.addMember(h.Name, 0, h.Size, r)
		case h.Typeflag == tar.TypeSymlink:
			err = u.addMember(h.Name, fs.ModeSymlink, int64(len(h.Linkname)), strings.NewReader(h.Linkname))
		default:
			err = u.countAgainstLimits(h.Size)
		}
		if err != nil {
			return err
		}
	}
}

func (u *unpacker) zip(data []byte) error {
	r, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return err
	}
	for _, f := range r.File {
		if f.Mode().Type()&^fs.ModeSymlink != 0 {
			continue
		}
		in, err := OpenZipMember(f)
		if err != nil {
			return err
		}
		if err := errors.Join(u.addMember(f.Name, f.Mode().Type(), f.FileInfo().Size(), in), in.Close()); err != nil {
			return err
		}
	}
	return nil
}

// OpenZipMember is f.Open, which would take the content of an encrypted member for damaged.
func OpenZipMember(f *zip.File) (io.ReadCloser, error) {
	const encrypted = 1 << 0 // a general purpose flag of the zip format
	if f.Flags&encrypted != 0 {
		return nil, ErrEncrypted
	}
	return f.Open()
}

func (u *unpacker) countAgainstLimits(size int64) error {
	u.members++
	if size < 0 || size > MaxArchiveBytes-u.totalBytes || u.members > MaxArchiveFiles {
		return errArchiveTooLarge
	}
	u.totalBytes += size
	return nil
}

func (u *unpacker) addMember(name string, mode fs.FileMode, size int64, in io.Reader) error {
	name = path.Clean(strings.ReplaceAll(name, `\`, "/"))
	if !fs.ValidPath(name) || name == "." {
		return errors.New("an archive entry has a path outside the archive")
	}
	if err := u.countAgainstLimits(size); err != nil {
		return err
	}
	data := make([]byte, size)
	_, err := io.ReadFull(in, data)
	u.add(name, mode, "", func(*entry) ([]byte, error) { return data, nil })
	return err
}
