package files

import (
	"context"
	"io"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// meter counts what is read and stops reading at the limits.
type meter struct {
	in io.Reader
	n  int64
	// total counts over all files.
	total  *int64
	limits *input.Limits
	// pack is set for what comes out of an archive.
	pack *packing
}

// packing compares an archive with what comes out of it.
type packing struct {
	// size of the archive, or of what was read of it; nil if it does not
	// compress.
	size func() int64
	out  int64
}

// measured counts what comes from a file or, if pack is given, out of an
// archive. Members of a tar archive are counted already, with the archive.
func (r *Reader) measured(in io.Reader, pack *packing) *meter {
	m := &meter{in: in, total: &r.total, limits: &r.Limits, pack: pack}
	if pack != nil && pack.size == nil {
		m.pack, m.total = nil, new(int64)
	}
	return m
}

// Read implements io.Reader.
func (m *meter) Read(p []byte) (int, error) {
	n, err := m.in.Read(p)
	m.n += int64(n)
	if *m.total += int64(n); *m.total > m.limits.TotalBytes {
		return n, tree.LimitError(input.TooLong(m.limits.TotalBytes).Error() + " in all")
	}
	if m.pack != nil {
		m.pack.out += int64(n)
		if m.pack.out > m.limits.ArchiveFloor && m.pack.out/m.limits.ArchiveRatio > m.pack.size() {
			return n, tree.LimitError("the archive grows to more than " + strconv.FormatInt(m.limits.ArchiveRatio, 10) + " times its size")
		}
	}
	return n, err
}

// pump reads what may keep a reader waiting, standard input or a pipe, so that
// the end of the context ends the reading. The goroutine stays as long as the
// other side neither writes nor closes.
func pump(ctx context.Context, open func() (io.ReadCloser, error)) io.ReadCloser {
	out, in := io.Pipe()
	go func() {
		from, err := open()
		if err == nil {
			_, err = io.Copy(in, from)
			from.Close()
		}
		in.CloseWithError(err)
	}()
	stop := context.AfterFunc(ctx, func() { in.CloseWithError(ctx.Err()) })
	return pumped{out, stop}
}

type pumped struct {
	*io.PipeReader
	stop func() bool
}

// Close implements io.Closer.
func (p pumped) Close() error {
	p.stop()
	return p.PipeReader.Close()
}
