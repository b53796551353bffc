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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// readTar reads the regular files of a tar archive as they stream by. Messages name a member as
// "dump.tar!/pools.yaml".
func (r *Reader) readTar(ctx context.Context, e entry, in stream) error {
	e.markAsArchive()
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
			err = r.readMember(ctx, e, h.Name, func() (io.ReadCloser, error) { return io.NopCloser(tr), nil }, r.meterTarMember)
		default:
			r.Skipped++ // links and devices
		}
		if err != nil {
			return err
		}
	}
}

// readZip reads the members of a zip archive, in the order of its directory.
func (r *Reader) readZip(ctx context.Context, e entry, in stream) error {
	e.markAsArchive()
	at, size, err := r.readerAt(in)
	if err != nil {
		return err
	}
	zr, err := zip.NewReader(at, size)
	if err != nil {
		return err
	}
	archive := &compression{packedSize: func() int64 { return size }}
	meterMember := func(member io.Reader) *meter { return r.meterDecompressed(member, archive) }
	for _, f := range zr.File {
		switch {
		case f.FileInfo().IsDir():
			continue
		case !f.Mode().IsRegular():
			r.Skipped++
			continue
		}
		open := func() (io.ReadCloser, error) { return revision.OpenZipMember(f) }
		if err := r.readMember(ctx, e, f.Name, open, meterMember); err != nil {
			return err
		}
	}
	return nil
}

// markAsArchive records that a path of the command line is an archive, so that the renderer can open it
// as one. A nested archive is not recorded.
func (e entry) markAsArchive() {
	if e.namedByUser && e.source != nil {
		e.source.Form = pipeline.ArchiveFile
	}
}

// readerAt gives random access to a stream. Anything but a regular file is read into memory.
func (r *Reader) readerAt(in stream) (io.ReaderAt, int64, error) {
	if f, ok := in.source.(fs.File); ok {
		info, err := f.Stat()
		if at, ok := f.(io.ReaderAt); ok && err == nil && info.Mode().IsRegular() {
			return at, info.Size(), nil
		}
	}
	limit := r.Limits.DocumentBytes
	data, err := inputfile.ReadAtMost(in, limit)
	if errors.Is(err, inputfile.TooLongError(limit)) {
		err = tree.LimitError("a piped or nested zip archive has " + input.TooLong(limit).Error())
	}
	return bytes.NewReader(data), int64(len(data)), err
}

// readMember reads one file of the archive e. Nothing is extracted to disk, but a path outside the
// archive is still refused as a sign of an attack.
func (r *Reader) readMember(ctx context.Context, e entry, name string, open func() (io.ReadCloser, error), newMeter meterFunc) error {
	clean := path.Clean(strings.ReplaceAll(name, `\`, "/"))
	switch {
	case path.IsAbs(clean) || clean == ".." || strings.HasPrefix(clean, "../"):
		return errors.New("an archive entry has a path outside the archive")
	case isHiddenPath(clean) || Ignored(r.Ignore, clean):
		r.Skipped++
		return nil
	}
	// A marker such as kustomization.yaml or Chart.yaml tells the caller to render the archive. This
	// comes before the test of the extension, which a file named Kustomization lacks.
	if e.namedByUser && discover.IsMarker(clean) {
		r.Unrendered = true
		if e.source != nil {
			e.source.Unrendered = true
		}
	}
	if !hasInputExtension(clean) {
		r.Skipped++
		return nil
	}
	m := entry{name: e.name + "!/" + clean, baseName: clean, archiveDepth: e.archiveDepth, source: e.source}
	return r.readEntry(ctx, m, open, newMeter)
}

func isHiddenPath(name string) bool {
	return slices.ContainsFunc(strings.Split(name, "/"), discover.Hidden)
}
