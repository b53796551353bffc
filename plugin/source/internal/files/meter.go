package files

import (
	"context"
	"io"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// meter is a reader that counts bytes, and fails at the limits for the total size and the compression
// ratio.
type meter struct {
	in io.Reader
	n  int64
	// total counts over all files.
	total  *int64
	limits *input.Limits
	// compression is set for the content of a compressed archive.
	compression *compression
}

// compression compares the size of an archive with that of its content, to detect zip bombs.
type compression struct {
	// packedSize returns the bytes of the archive, or those read so far. It is nil for a tar archive.
	packedSize   func() int64
	unpackedSize int64
}

// newMeter counts a file or, if archive is set, an archive member. Members of a tar archive are not
// added to the total, since the archive already is.
func (r *Reader) newMeter(in io.Reader, archive *compression) *meter {
	m := &meter{in: in, total: &r.totalBytes, limits: &r.Limits, compression: archive}
	if archive != nil && archive.packedSize == nil {
		m.compression, m.total = nil, new(int64)
	}
	return m
}

// Read implements io.Reader.
func (m *meter) Read(p []byte) (int, error) {
	n, err := m.in.Read(p)
	m.n += int64(n)
	*m.total += int64(n)
	if *m.total > m.limits.TotalBytes {
		return n, tree.LimitError(input.TooLong(m.limits.TotalBytes).Error() + " in all")
	}
	if m.compression != nil {
		m.compression.unpackedSize += int64(n)
		if m.compression.unpackedSize > m.limits.ArchiveFloor && m.compression.unpackedSize/m.limits.ArchiveRatio > m.compression.packedSize() {
			return n, tree.LimitError("the archive grows to more than " + strconv.FormatInt(m.limits.ArchiveRatio, 10) + " times its size")
		}
	}
	return n, err
}

// cancelableReader reads standard input or a pipe in a goroutine, so that the context can interrupt a
// blocked read. The goroutine remains until the writer writes or closes.
func cancelableReader(ctx context.Context, open func() (io.ReadCloser, error)) io.ReadCloser {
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
	return cancelablePipe{out, stop}
}

type cancelablePipe struct {
	*io.PipeReader
	stop func() bool
}

// Close implements io.Closer.
func (p cancelablePipe) Close() error {
	p.stop()
	return p.PipeReader.Close()
}
