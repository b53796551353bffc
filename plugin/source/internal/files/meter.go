package files

import (
	"io"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// meter is a reader that fails once the input is too large, so that a wrong path or a zip bomb cannot
// exhaust the machine. Each layer of a file has its own meter:
//
//	dump.tar.gz, as read from disk   adds to the total of the run
//	the tar stream that gzip yields  adds to the total, and is compared with the compressed size
//	a member of that tar             adds nothing, because the stream has counted its bytes
type meter struct {
	in        io.Reader
	bytesRead int64
	// totalBytes is the counter to which limits.TotalBytes applies.
	totalBytes *int64
	limits     *input.Limits
	// compression is nil unless in decompresses.
	compression *compression
}

// compression has the sizes of a zip or gzip file and of its content. All members of a zip share one.
type compression struct {
	// packedSize returns the size of a zip file, or the bytes of a gzip file that were read so far.
	packedSize   func() int64
	unpackedSize int64
}

// meterFunc wraps the content of an opened file or archive member in the meter that suits it.
type meterFunc func(io.Reader) *meter

// meterFile meters a file or pipe that is in no archive.
func (r *Reader) meterFile(in io.Reader) *meter {
	return &meter{in: in, totalBytes: &r.totalBytes, limits: &r.Limits}
}

// meterDecompressed meters the content of a gzip file, or a member of a zip file.
func (r *Reader) meterDecompressed(in io.Reader, archive *compression) *meter {
	return &meter{in: in, totalBytes: &r.totalBytes, limits: &r.Limits, compression: archive}
}

// meterTarMember gives a member a total of its own, so that the run does not count its bytes twice.
func (r *Reader) meterTarMember(in io.Reader) *meter {
	return &meter{in: in, totalBytes: new(int64), limits: &r.Limits}
}

// Read implements io.Reader.
func (m *meter) Read(p []byte) (int, error) {
	n, err := m.in.Read(p)
	m.bytesRead += int64(n)
	*m.totalBytes += int64(n)
	if *m.totalBytes > m.limits.TotalBytes {
		return n, tree.LimitError(input.TooLong(m.limits.TotalBytes).Error() + " in all")
	}
	if m.compression != nil {
		m.compression.unpackedSize += int64(n)
		if m.compression.isBomb(m.limits) {
			return n, tree.LimitError("the archive grows to more than " + strconv.FormatInt(m.limits.ArchiveRatio, 10) + " times its size")
		}
	}
	return n, err
}

// isBomb reports whether the content has outgrown the allowed ratio. Small content is harmless at any ratio.
func (c *compression) isBomb(limits *input.Limits) bool {
	return c.unpackedSize > limits.ArchiveFloor && c.unpackedSize/limits.ArchiveRatio > c.packedSize()
}
