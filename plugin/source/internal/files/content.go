package files

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"

	"github.com/klauspost/compress/gzip" // inflates faster than the standard library

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// readContent reads a stream in the format that its first bytes show.
func (r *Reader) readContent(ctx context.Context, e entry, in stream) error {
	head, err := in.head()
	if err != nil {
		return err
	}
	format := detectFormat(head, e.baseName)
	if format.isArchive() && e.archiveDepth >= r.Limits.ArchiveLevels {
		r.Skipped++
		return nil
	}
	switch format {
	case formatGzip:
		return r.readGzip(ctx, e, in)
	case formatTar:
		e.archiveDepth++
		return r.readTar(ctx, e, in)
	case formatZip:
		e.archiveDepth++
		return r.readZip(ctx, e, in)
	case formatMisnamedArchive:
		return errors.New("the archive format does not match the file extension")
	}

	if !r.Verbatim {
		return r.sendCommandOutput(ctx, e, in.Reader)
	}

	// Verbatim text is not searched for a command's messages, so only its encoding matters.
	if format == formatUTF16 {
		return r.out.Send(ctx, r.newFile(e), inputfile.FromUTF16(in))
	}
	return r.out.Send(ctx, r.newFile(e), in.Reader)
}

// sendCommandOutput sends manifests to the parser. They may come from `kubectl get -o yaml > pools.yaml 2>&1`, and
// so contain warnings, or an error message instead of objects. Such an error is fatal, except in a file
// that was merely found in a folder of manifests.
func (r *Reader) sendCommandOutput(ctx context.Context, e entry, in io.Reader) error {
	f := r.newFile(e)
	f.Messages = yamlscan.RefuseErrors
	if f.MayBeOtherYAML {
		f.Messages = yamlscan.SkipWarnings
	}

	text, err := inputfile.Decode(in)
	switch {
	case f.MayBeOtherYAML && errors.Is(err, inputfile.ErrErrorMessage):
		// A repository may contain any text, so only record it. The command decides whether it matters.
		r.Inputs = append(r.Inputs, &coverage.Input{Name: f.Name, Content: coverage.ErrorMessage})
	case err != nil:
		return err
	}

	if e.namedByUser {
		// The parser fills in what the file holds, so that the report can name a file without objects.
		f.Input = &coverage.Input{Name: f.Name}
		r.Inputs = append(r.Inputs, f.Input)
	}
	return r.out.Send(ctx, f, text)
}

// readGzip reads a compressed file. A compressed tar archive counts as one level.
func (r *Reader) readGzip(ctx context.Context, e entry, in stream) error {
	zr, err := gzip.NewReader(in)
	if err != nil {
		return err
	}
	archive := &compression{packedSize: func() int64 { return in.meter.bytesRead }}
	out := r.newStream(r.meterDecompressed(zr, archive), nil)
	defer r.release(out)
	head, err := out.head()
	if err != nil {
		return err
	}
	e.baseName = input.UnzippedName(e.baseName)
	e.archiveDepth++
	switch {
	case detectFormat(head, e.baseName) == formatTar:
		return r.readTar(ctx, e, out)
	case !e.namedByUser && !hasInputExtension(e.baseName):
		r.Skipped++
		return nil
	}
	return r.readContent(ctx, e, out)
}

// stream is the buffered content of a file or an archive member.
type stream struct {
	*bufio.Reader
	// meter counts the bytes read.
	meter *meter
	// source is the file itself, unless something was unpacked.
	source io.Reader
}

// newStream reuses a buffer that release has returned.
func (r *Reader) newStream(m *meter, source io.Reader) stream {
	if n := len(r.spareBuffers); n > 0 {
		buf := r.spareBuffers[n-1]
		r.spareBuffers = r.spareBuffers[:n-1]
		buf.Reset(m)
		return stream{buf, m, source}
	}
	return stream{bufio.NewReaderSize(m, yamlscan.ReadSize), m, source}
}

func (r *Reader) release(s stream) {
	s.Reset(nil)
	r.spareBuffers = append(r.spareBuffers, s.Reader)
}

// head returns the first bytes without consuming them.
func (s stream) head() ([]byte, error) {
	head, err := s.Peek(512)
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return head, err
}

// IsText reports whether the content of a file is neither an archive nor in UTF-16.
func IsText(name string, content []byte) bool {
	return detectFormat(content[:min(len(content), 512)], name) == formatText
}

type format int

const (
	formatText format = iota
	formatUTF16
	formatGzip
	formatTar
	formatZip
	formatMisnamedArchive
)

func (f format) isArchive() bool { return f == formatGzip || f == formatTar || f == formatZip }

// detectFormat uses the first bytes, and else the name. Some Windows shells write UTF-16.
func detectFormat(head []byte, name string) format {
	switch {
	case bytes.HasPrefix(head, []byte{0x1f, 0x8b}):
		return formatGzip
	case bytes.HasPrefix(head, []byte("PK\x03\x04")), bytes.HasPrefix(head, []byte("PK\x05\x06")):
		return formatZip
	case len(head) >= 262 && string(head[257:262]) == "ustar", input.TarName(name) && len(head) == 512: // old tar formats lack the magic
		return formatTar
	case input.ArchiveName(name):
		return formatMisnamedArchive
	case inputfile.IsUTF16(head):
		return formatUTF16
	}
	return formatText
}
