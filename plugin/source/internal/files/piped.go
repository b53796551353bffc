package files

import (
	"bytes"
	"context"
	"io"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// recording keeps the data of a pipe for a second read. Manifests are read again if variables must be
// substituted, and an archive if it must be rendered.
type recording struct {
	data     bytes.Buffer
	overflow bool
}

// maxRecordedText is enough for manifests, but not for a large cluster dump.
const maxRecordedText = 8 << 20

// Write implements io.Writer.
func (r *recording) Write(p []byte) (int, error) {
	if r.overflow {
		return len(p), nil
	}
	r.data.Write(p)
	if r.data.Len() > maxRecordedText && r.data.Len() > r.limit() {
		r.data, r.overflow = bytes.Buffer{}, true
	}
	return len(p), nil
}

func (r *recording) limit() int {
	if detectFormat(r.data.Bytes()[:512], input.Stdin).isArchive() {
		return pipeline.MaxPipedArchive
	}
	return maxRecordedText
}

// Recordings are those of all pipes, by name.
type Recordings map[string]*recording

// Replayable reports whether there are pipes, and all of them can be read again.
func (all Recordings) Replayable() bool {
	for _, r := range all {
		if r.overflow {
			return false
		}
	}
	return len(all) > 0
}

// readPipe reads standard input or a named pipe, or its recording if it was read before.
func (r *Reader) readPipe(ctx context.Context, e entry, open func() (io.ReadCloser, error)) error {
	recorded, replay := r.Recordings[e.name]
	err := r.readEntry(ctx, e, func() (io.ReadCloser, error) {
		if replay {
			return io.NopCloser(bytes.NewReader(recorded.data.Bytes())), nil
		}
		in := cancelableReader(ctx, open)
		if r.Recordings == nil {
			return in, nil
		}
		recorded = new(recording)
		r.Recordings[e.name] = recorded
		return struct {
			io.Reader
			io.Closer
		}{io.TeeReader(in, recorded), in}, nil
	}, nil)

	switch source := e.source; {
	case source.Form != pipeline.ArchiveFile || recorded == nil:
		source.Form = pipeline.Pipe
	case recorded.overflow:
		source.Form = pipeline.LargePipedArchive
	default:
		source.Form, source.Data = pipeline.PipedArchive, recorded.data.Bytes()
	}
	return err
}
