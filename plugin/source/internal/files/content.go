package files

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"

	"github.com/klauspost/compress/gzip" // inflates faster than the standard library

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// stream is content on its way from a file or out of an archive.
type stream struct {
	*bufio.Reader
	// count knows how much was read.
	count *meter
	// source is the file itself, unless something was unpacked.
	source io.Reader
}

// stream makes a buffered stream; done takes its buffer back.
func (r *Reader) stream(m *meter, source io.Reader) stream {
	if n := len(r.spare); n > 0 {
		buf := r.spare[n-1]
		r.spare = r.spare[:n-1]
		buf.Reset(m)
		return stream{buf, m, source}
	}
	return stream{bufio.NewReaderSize(m, yamlscan.ReadSize), m, source}
}

func (r *Reader) done(s stream) {
	s.Reset(nil)
	r.spare = append(r.spare, s.Reader)
}

// head returns the first bytes without taking them.
func (s stream) head() ([]byte, error) {
	head, err := s.Peek(512)
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return head, err
}

// content reads a stream as what its first bytes say; names only decide
// whether something is read.
func (r *Reader) content(ctx context.Context, e entry, in stream) error {
	head, err := in.head()
	if err != nil {
		return err
	}
	format := sniff(head, e.called)
	if format.archive() && e.level >= r.Limits.ArchiveLevels {
		r.Skipped++
		return nil
	}
	switch format {
	case formatGzip:
		return r.gzip(ctx, e, in)
	case formatTar:
		e.level++
		return r.tar(ctx, e, in)
	case formatZip:
		e.level++
		return r.zip(ctx, e, in)
	case formatUnknown:
		return errors.New("the archive format does not match the file extension")
	}

	switch {
	case !r.Verbatim:
		return r.text(ctx, e, in.Reader)
	case format == formatUTF16:
		return r.out.Send(ctx, r.file(e), inputfile.FromUTF16(in))
	}
	return r.out.Send(ctx, r.file(e), in.Reader)
}

// text sends manifests or a dump, which may be the redirected output of a command.
func (r *Reader) text(ctx context.Context, e entry, in io.Reader) error {
	f := r.file(e)
	f.Messages = yamlscan.RefuseErrors
	if f.Found {
		f.Messages = yamlscan.SkipWarnings
	}

	text, err := inputfile.Decode(in)
	switch {
	case f.Found && errors.Is(err, inputfile.ErrErrorMessage):
		// A repository may have any text, so the command decides what the loss means.
		r.Inputs = append(r.Inputs, &coverage.Input{Name: f.Name, Content: coverage.ErrorMessage})
	case err != nil:
		return err
	}

	if e.named {
		f.Input = &coverage.Input{Name: f.Name}
		r.Inputs = append(r.Inputs, f.Input)
	}
	return r.out.Send(ctx, f, text)
}

// gzip reads a compressed file or, as one level, a compressed tar archive.
func (r *Reader) gzip(ctx context.Context, e entry, in stream) error {
	zr, err := gzip.NewReader(in)
	if err != nil {
		return err
	}
	out := r.stream(r.measured(zr, &packing{size: func() int64 { return in.count.n }}), nil)
	defer r.done(out)
	head, err := out.head()
	if err != nil {
		return err
	}
	e.called, e.level = input.UnzippedName(e.called), e.level+1
	switch {
	case sniff(head, e.called) == formatTar:
		return r.tar(ctx, e, out)
	case !e.named && !readable(e.called):
		r.Skipped++
		return nil
	}
	return r.content(ctx, e, out)
}

// IsText reports whether the content of a file is neither an archive nor in UTF-16.
func IsText(name string, content []byte) bool {
	return sniff(content[:min(len(content), 512)], name) == formatText
}

type format int

const (
	formatText format = iota
	formatUTF16
	formatGzip
	formatTar
	formatZip
	formatUnknown
)

func (f format) archive() bool { return f == formatGzip || f == formatTar || f == formatZip }

// sniff tells the format from the first bytes, and from the name where they
// do not tell. UTF-16 is what some shells of Windows write.
func sniff(head []byte, name string) format {
	switch {
	case bytes.HasPrefix(head, []byte{0x1f, 0x8b}):
		return formatGzip
	case bytes.HasPrefix(head, []byte("PK\x03\x04")), bytes.HasPrefix(head, []byte("PK\x05\x06")):
		return formatZip
	case len(head) >= 262 && string(head[257:262]) == "ustar", input.TarName(name) && len(head) == 512:
		return formatTar
	case input.ArchiveName(name):
		return formatUnknown
	case inputfile.IsUTF16(head):
		return formatUTF16
	}
	return formatText
}
