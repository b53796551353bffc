// Package files finds the files that the user names, in folders, archives, pipes and git
// revisions, and sends their text to a yamlscan.Stream.
package files

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// Options say what to read. The fields without a comment are those of source.Options.
type Options struct {
	Filenames []string
	Revision  string
	Recursive bool
	Ignore    []string
	Stdin     io.Reader
	// Tolerant reports a broken file in a folder or archive as a problem, instead of failing.
	Tolerant bool
	Limits   input.Limits
	// Objects reads documents as Kubernetes objects. Folders that need rendering are then skipped, and
	// a kustomize patch is refused.
	Objects bool
	// Verbatim treats the warnings and errors of commands as ordinary text, as in rendered output.
	Verbatim bool
	// Recordings, unless nil, keep what comes from pipes.
	Recordings Recordings
}

// Summary is what a reader has learned about the input.
type Summary struct {
	// Skipped counts the files that were not read.
	Skipped int
	// Unrendered is set when a folder or archive has a kustomization or a chart.
	Unrendered bool
	// Sources tell the renderer the form of each named input, such as an archive or a pipe.
	Sources []*pipeline.Source
	// Inputs tell the report whether each named file or pipe held any object, once the stream has run.
	Inputs coverage.Inputs
}

// Reader walks over the input and sends each file to a stream. Errors in the input are sent too, to
// keep their order. Its methods return only errors that end the run.
type Reader struct {
	Options
	Summary
	out *yamlscan.Stream

	fileCount    int
	totalBytes   int64
	stdinRead    bool
	spareBuffers []*bufio.Reader
}

// NewReader returns a reader. Call Read or ReadMemory from within out.Run.
func NewReader(o Options, out *yamlscan.Stream) *Reader {
	return &Reader{Options: o, out: out}
}

// entry is one thing to read: a file, or a member of an archive.
type entry struct {
	name string
	// baseName is the name without enclosing archives and the compression suffix.
	baseName string
	// namedByUser is set for a path on the command line. It is read whatever its extension, and an
	// error in it ends the run.
	namedByUser  bool
	archiveDepth int
	// source is the named input that the entry is or belongs to. It is nil below a directory and at a
	// revision.
	source *pipeline.Source
}

// addNamedInput records a path of the command line in Sources, and returns its entry.
func (r *Reader) addNamedInput(name, baseName string) entry {
	source := &pipeline.Source{Name: filepath.ToSlash(name)}
	r.Sources = append(r.Sources, source)
	return entry{name: name, baseName: baseName, namedByUser: true, source: source}
}

// ReadMemory reads the content of one file, which may be an archive.
func (r *Reader) ReadMemory(ctx context.Context, name string, content []byte) error {
	open := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(content)), nil }
	return r.readEntry(ctx, entry{name: name, baseName: name}, open, r.meterFile)
}

// Read reads everything that the options name.
func (r *Reader) Read(ctx context.Context) error {
	if r.Revision != "" {
		return r.readAtRevision(ctx)
	}
	for _, name := range r.Filenames {
		if err := r.readPath(ctx, name); err != nil {
			return err
		}
	}
	return nil
}

// readPath reads what one --filename names.
func (r *Reader) readPath(ctx context.Context, name string) error {
	if name == input.Stdin {
		return r.readStdin(ctx)
	}
	info, err := os.Stat(name)
	switch {
	case err != nil && strings.ContainsAny(name, "*?[{"):
		return r.readGlob(ctx, name)
	case err != nil:
		return r.sendError(ctx, entry{name: name, namedByUser: true}, err)
	case info.IsDir():
		r.addNamedInput(name, name)
		return r.readDirectory(ctx, name)
	}
	e := r.addNamedInput(name, name)
	if err := RefusePatch(name); err != nil && r.Objects {
		return r.sendError(ctx, e, err)
	}
	open := func() (io.ReadCloser, error) { return os.Open(name) }
	if info.Mode().IsRegular() {
		return r.readEntry(ctx, e, open, r.meterFile)
	}
	return r.readPipe(ctx, e, open)
}

func (r *Reader) readStdin(ctx context.Context) error {
	e := r.addNamedInput(input.Stdin, "")
	if r.stdinRead {
		return r.sendError(ctx, e, errors.New("named twice: it can be read only once"))
	}
	r.stdinRead = true
	return r.readPipe(ctx, e, func() (io.ReadCloser, error) { return io.NopCloser(r.Stdin), nil })
}

// readGlob reads what matches, as if each were named.
func (r *Reader) readGlob(ctx context.Context, pattern string) error {
	names, err := doublestar.FilepathGlob(pattern, doublestar.WithNoHidden())
	if err == nil && len(names) == 0 {
		err = errors.New("no such file, and nothing matches it as a glob")
	}
	if err != nil {
		return r.sendError(ctx, entry{name: pattern, namedByUser: true}, err)
	}
	for _, name := range names {
		if err := r.readPath(ctx, filepath.Clean(name)); err != nil {
			return err
		}
	}
	return nil
}

func (r *Reader) readDirectory(ctx context.Context, name string) error {
	dir, err := openDir(name)
	if err != nil {
		return r.sendError(ctx, entry{name: name, namedByUser: true}, err)
	}
	return errors.Join(r.readFS(ctx, folderPrefix(name), dir), dir.Close())
}

func (r *Reader) sendError(ctx context.Context, e entry, err error) error {
	return r.out.Fail(ctx, r.newFile(e), input.FileError(e.name, err))
}

// newFile tells the stream how to treat errors in an entry. Any error in a file that the user named is
// fatal. For a file that was found in a folder or archive, that depends on the options.
func (r *Reader) newFile(e entry) *yamlscan.File {
	f := &yamlscan.File{Name: filepath.ToSlash(e.name)}
	if e.namedByUser {
		return f
	}

	f.Tolerated = r.Tolerant
	// MayBeOtherYAML excuses a parse error, unless the file mentions a wanted kind. That suits a repository, which
	// has templates and other YAML that need not parse. All of a cluster dump should parse.
	mayBeClusterDump := r.Tolerant && r.Revision == ""
	f.MayBeOtherYAML = !mayBeClusterDump
	if r.Objects {
		f.Archive = e.source // Its errors are deferred, because the archive may turn out to be a chart.
	}
	return f
}

// readEntry reads a file or an archive member. An error in its content is sent to the stream, which
// decides whether the run goes on.
func (r *Reader) readEntry(ctx context.Context, e entry, open func() (io.ReadCloser, error), newMeter meterFunc) error {
	r.fileCount++
	if r.fileCount > r.Limits.Files {
		// namedByUser makes the error fatal, wherever the file is.
		return r.sendError(ctx, entry{name: e.name, namedByUser: true}, input.TooMany(r.Limits.Files, "files"))
	}
	in, err := open()
	if err == nil {
		defer in.Close()
		s := r.newStream(newMeter(in), in)
		defer r.release(s)
		err = r.readContent(ctx, e, s)
	}
	if err != nil && ctx.Err() == nil {
		return r.sendError(ctx, e, err)
	}
	return ctx.Err()
}
