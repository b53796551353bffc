package files

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// tar reads the members of an archive as they come.
func (r *Reader) tar(ctx context.Context, e entry, in stream) error {
	e.noteArchive()
	tr := tar.NewReader(in)
	for {
		h, err := tr.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		switch h.Typeflag {
		case tar.TypeDir, tar.TypeXGlobalHeader:
			continue
		case tar.TypeReg:
			err = r.member(ctx, e, h.Name, func() (io.ReadCloser, error) { return io.NopCloser(tr), nil }, &packing{})
		default:
			r.Skipped++ // links and devices
		}
		if err != nil {
			return err
		}
	}
}

// zip reads the members of an archive in the order of its directory, which is
// at its end: what cannot be read at any place is read into memory.
func (r *Reader) zip(ctx context.Context, e entry, in stream) error {
	e.noteArchive()
	at, size, err := r.seekable(in)
	if err != nil {
		return err
	}
	zr, err := zip.NewReader(at, size)
	if err != nil {
		return err
	}
	pack := &packing{size: func() int64 { return size }}
	for _, f := range zr.File {
		switch {
		case f.FileInfo().IsDir():
			continue
		case !f.Mode().IsRegular():
			r.Skipped++
			continue
		}
		if err := r.member(ctx, e, f.Name, f.Open, pack); err != nil {
			return err
		}
	}
	return nil
}

// noteArchive records that a named input is an archive.
func (e entry) noteArchive() {
	if e.named && e.source != nil {
		e.source.Form = pipeline.ArchiveFile
	}
}

// seekable is a stream as something that can be read at any place.
func (r *Reader) seekable(in stream) (io.ReaderAt, int64, error) {
	if f, ok := in.source.(fs.File); ok {
		info, err := f.Stat()
		if at, ok := f.(io.ReaderAt); ok && err == nil && info.Mode().IsRegular() {
			return at, info.Size(), nil
		}
	}
	limit := r.Limits.DocumentBytes
	data, err := io.ReadAll(io.LimitReader(in, limit+1))
	if err == nil && int64(len(data)) > limit {
		err = tree.LimitError("a piped or nested zip archive has " + input.TooLong(limit).Error())
	}
	return bytes.NewReader(data), int64(len(data)), err
}

// member reads one file of an archive. Nothing is ever written, but a name
// that leads out of the archive is a sign of an attack.
func (r *Reader) member(ctx context.Context, e entry, name string, open func() (io.ReadCloser, error), pack *packing) error {
	clean := path.Clean(strings.ReplaceAll(name, `\`, "/"))
	switch {
	case path.IsAbs(clean) || clean == ".." || strings.HasPrefix(clean, "../"):
		return errors.New("an archive entry has a path outside the archive")
	case hiddenPath(clean) || Ignored(r.Ignore, clean):
		r.Skipped++
		return nil
	}
	if e.named && discover.IsMarker(clean) { // not every marker is named like a manifest
		r.Unrendered = true
		if e.source != nil {
			e.source.Unrendered = true
		}
	}
	if !readable(clean) {
		r.Skipped++
		return nil
	}
	m := entry{name: e.name + "!/" + clean, called: clean, level: e.level, source: e.source}
	return r.open(ctx, m, open, pack)
}

func hiddenPath(name string) bool {
	return slices.ContainsFunc(strings.Split(name, "/"), discover.Hidden)
}
