package source

import (
	"bytes"
	"context"
	"io"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// recording keeps what came from a pipe, which cannot be read twice: manifests in case their
// placeholders get values, and an archive in case it has to be rendered.
type recording struct {
	data     bytes.Buffer
	overflow bool
}

// maxRecordedText is more than manifests are, and less than a large dump.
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
	if sniff(r.data.Bytes()[:512], stdin).archive() {
		return pipeline.MaxPipedArchive
	}
	return maxRecordedText
}

// recordings are those of all pipes, by name.
type recordings map[string]*recording

// replayable reports whether there are pipes, and all of them can be read again.
func (all recordings) replayable() bool {
	for _, r := range all {
		if r.overflow {
			return false
		}
	}
	return len(all) > 0
}

// withTrackedObject adds one object of a dropped kind, if only its tracking labels can name the
// unit that was piped. Otherwise a unit with nothing left but workloads would lose its last pool unseen.
func (o Options) withTrackedObject(ctx context.Context, streamed pipeline.Streamed) pipeline.Streamed {
	mayBeMarked := func(gk checks.GroupKind) bool { return gk != manifest.CRD } // Argo CD does not mark CRDs
	if slices.ContainsFunc(streamed.Objects.Kinds(), mayBeMarked) {
		return streamed
	}
	o.Kinds = nil
	whole, err := loadOnce(ctx, o)
	if err != nil {
		return streamed // dropped kinds are not checked for errors
	}
	for _, tracked := range whole.Objects.Every() {
		if inventory.MayNameUnit([]*checks.Object{tracked}) {
			whole.Objects = whole.Objects.Without(func(other *checks.Object) bool { return other != tracked && other.GroupKind() != manifest.CRD })
			return whole
		}
	}
	return streamed
}

// pipe reads standard input or a named pipe, or its recording if it was read before.
func (r *reader) pipe(ctx context.Context, e entry, open func() (io.ReadCloser, error)) error {
	kept, replay := r.recordings[e.name]
	err := r.open(ctx, e, func() (io.ReadCloser, error) {
		if replay {
			return io.NopCloser(bytes.NewReader(kept.data.Bytes())), nil
		}
		in := pump(ctx, open)
		if r.recordings == nil {
			return in, nil
		}
		kept = new(recording)
		r.recordings[e.name] = kept
		return struct {
			io.Reader
			io.Closer
		}{io.TeeReader(in, kept), in}, nil
	}, nil)

	switch source := e.source; {
	case source.Form != pipeline.ArchiveFile || kept == nil:
		source.Form = pipeline.Pipe
	case kept.overflow:
		source.Form = pipeline.LargePipedArchive
	default:
		source.Form, source.Data = pipeline.PipedArchive, kept.data.Bytes()
	}
	return err
}
