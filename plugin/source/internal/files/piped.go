package files

import (
	"bytes"
	"context"
	"io"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// readPipe reads standard input or a named pipe. A pipe can be read only once, so its data is recorded
// if the options ask for that, and a later call reads the recording.
func (r *Reader) readPipe(ctx context.Context, e entry, open func() (io.ReadCloser, error)) error {
	openPipe := func() (io.ReadCloser, error) { return r.openOrReplay(ctx, e.name, open), nil }
	err := r.readEntry(ctx, e, openPipe, r.meterFile)

	// Reading has shown whether the data is an archive. The renderer cannot open that by its name, so it
	// gets the recorded bytes.
	isArchive := e.source.Form == pipeline.ArchiveFile
	switch recorded := r.Recordings[e.name]; {
	case !isArchive || recorded == nil:
		e.source.Form = pipeline.Pipe
	case recorded.overflow:
		e.source.Form = pipeline.LargePipedArchive
	default:
		e.source.Form, e.source.Data = pipeline.PipedArchive, recorded.data.Bytes()
	}
	return err
}

func (r *Reader) openOrReplay(ctx context.Context, name string, open func() (io.ReadCloser, error)) io.ReadCloser {
	if recorded, ok := r.Recordings[name]; ok {
		return io.NopCloser(bytes.NewReader(recorded.data.Bytes()))
	}
	in := cancelableReader(ctx, open)
	if r.Recordings == nil {
		return in
	}
	recorded := new(recording)
	r.Recordings[name] = recorded
	return struct {
		io.Reader
		io.Closer
	}{io.TeeReader(in, recorded), in}
}

// recording keeps the data of a pipe for a second read. Manifests are read again if variables must be
// substituted, and an archive if it must be rendered.
type recording struct {
	data     bytes.Buffer
	overflow bool
}

// maxRecordedText is enough for manifests, but not for a large cluster dump.
const maxRecordedText = 8 << 20

// Write implements io.Writer. Past the limit it discards the recording, but lets the first read go on.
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

// limit is higher for an archive. Write asks only past maxRecordedText, when the header is certainly there.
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
