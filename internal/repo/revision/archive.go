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

var errArchiveTooLarge = fmt.Errorf("it holds more than %d MiB or %d files; unpack it and name the folder", MaxArchiveBytes>>20, MaxArchiveFiles)

// FromFiles presents files in memory, by path.
func FromFiles(files map[string][]byte) *Tree {
	x := index{}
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

// HoldsArchive reports whether a regular file on disk begins like a tar or zip archive.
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
	head, _ := in.Peek(4) // a shorter file is no archive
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

// ArchiveFile is Archive for a file on disk.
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

// Archive presents a zip archive or a tar archive, which may be gzipped.
func Archive(data []byte) (*Tree, error) {
	u := &unpacker{index: index{}}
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
	index
	total, members int64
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
		case h.Typeflag == tar.TypeReg:
			err = u.member(h.Name, 0, h.Size, r)
		case h.Typeflag == tar.TypeSymlink:
			err = u.member(h.Name, fs.ModeSymlink, int64(len(h.Linkname)), strings.NewReader(h.Linkname))
		default:
			err = u.count(h.Size)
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
		in, err := f.Open()
		if err != nil {
			return err
		}
		if err := errors.Join(u.member(f.Name, f.Mode().Type(), f.FileInfo().Size(), in), in.Close()); err != nil {
			return err
		}
	}
	return nil
}

func (u *unpacker) count(size int64) error {
	if u.members++; size < 0 || size > MaxArchiveBytes-u.total || u.members > MaxArchiveFiles {
		return errArchiveTooLarge
	}
	u.total += size
	return nil
}

func (u *unpacker) member(name string, mode fs.FileMode, size int64, in io.Reader) error {
	if name = path.Clean(strings.ReplaceAll(name, `\`, "/")); !fs.ValidPath(name) || name == "." {
		return errors.New("an archive entry has a path outside the archive")
	}
	if err := u.count(size); err != nil {
		return err
	}
	data := make([]byte, size)
	_, err := io.ReadFull(in, data)
	u.add(name, mode, "", func(*entry) ([]byte, error) { return data, nil })
	return err
}
