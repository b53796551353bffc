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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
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
	Tolerant  bool
	Limits    input.Limits
	// Objects says that documents matter only as objects: then what has to be rendered is left
	// out, and a patch is refused.
	Objects bool
	// Verbatim reads the messages of commands as any other text, as they are in a render.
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
	// Sources say what each named input is.
	Sources []*pipeline.Source
	// Inputs say what the named files and pipes hold, once the stream has run.
	Inputs coverage.Inputs
}

// Reader walks over the input and sends each file. What is wrong with the input
// goes the same way, in order; its own errors are about the run.
type Reader struct {
	Options
	Summary
	out *yamlscan.Stream

	files     int
	total     int64
	stdinRead bool
	spare     []*bufio.Reader
}

// NewReader returns a reader, one of whose Read methods is for the Run of the stream.
func NewReader(o Options, out *yamlscan.Stream) *Reader {
	return &Reader{Options: o, out: out}
}

// entry is one thing to read: a file, or a member of an archive.
type entry struct {
	name string
	// called is its own name, without the archives around it and the suffix of
	// compression.
	called string
	// named is set for what the command line names: it is read whatever it is
	// called, and an error in it ends the run.
	named bool
	// level counts the archives around it.
	level int
	// source is the named input that it is, or that it is a member of. It is nil below a
	// directory and at a revision.
	source *pipeline.Source
}

// newSource makes the entry of a named input.
func (r *Reader) newSource(name, called string) entry {
	source := &pipeline.Source{Name: filepath.ToSlash(name)}
	r.Sources = append(r.Sources, source)
	return entry{name: name, called: called, named: true, source: source}
}

// ReadMemory reads the content of one file, which may be an archive.
func (r *Reader) ReadMemory(ctx context.Context, name string, content []byte) error {
	open := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(content)), nil }
	return r.open(ctx, entry{name: name, called: name}, open, nil)
}

// Read reads everything that the options name.
func (r *Reader) Read(ctx context.Context) error {
	if r.Revision != "" {
		return r.revision(ctx)
	}
	for _, name := range r.Filenames {
		if err := r.path(ctx, name); err != nil {
			return err
		}
	}
	return nil
}

// path reads what one --filename names.
func (r *Reader) path(ctx context.Context, name string) error {
	if name == input.Stdin {
		return r.standardInput(ctx)
	}
	info, err := os.Stat(name)
	switch {
	case err != nil && strings.ContainsAny(name, "*?[{"):
		return r.glob(ctx, name)
	case err != nil:
		return r.fail(ctx, entry{name: name, named: true}, err)
	case info.IsDir():
		r.newSource(name, name)
		return r.directory(ctx, name)
	}
	e := r.newSource(name, name)
	if err := RefusePatch(name); err != nil && r.Objects {
		return r.fail(ctx, e, err)
	}
	open := func() (io.ReadCloser, error) { return os.Open(name) }
	if info.Mode().IsRegular() {
		return r.open(ctx, e, open, nil)
	}
	return r.pipe(ctx, e, open)
}

func (r *Reader) standardInput(ctx context.Context) error {
	e := r.newSource(input.Stdin, "")
	if r.stdinRead {
		return r.fail(ctx, e, errors.New("named twice: it can be read only once"))
	}
	r.stdinRead = true
	return r.pipe(ctx, e, func() (io.ReadCloser, error) { return io.NopCloser(r.Stdin), nil })
}

// glob reads what matches, as if each were named.
func (r *Reader) glob(ctx context.Context, pattern string) error {
	names, err := doublestar.FilepathGlob(pattern, doublestar.WithNoHidden())
	if err == nil && len(names) == 0 {
		err = errors.New("no such file, and nothing matches it as a glob")
	}
	if err != nil {
		return r.fail(ctx, entry{name: pattern, named: true}, err)
	}
	for _, name := range names {
		if err := r.path(ctx, filepath.Clean(name)); err != nil {
			return err
		}
	}
	return nil
}

func (r *Reader) directory(ctx context.Context, name string) error {
	dir, err := openDir(name)
	if err != nil {
		return r.fail(ctx, entry{name: name, named: true}, err)
	}
	return errors.Join(r.folder(ctx, inFolder(name), dir), dir.Close())
}

// fail sends an error about an entry.
func (r *Reader) fail(ctx context.Context, e entry, err error) error {
	return r.out.Fail(ctx, r.file(e), input.FileError(e.name, err))
}

func (r *Reader) file(e entry) *yamlscan.File {
	f := &yamlscan.File{
		Name:      filepath.ToSlash(e.name),
		Tolerated: r.Tolerant && !e.named,
		Found:     !e.named && (!r.Tolerant || r.Revision != ""),
	}
	if r.Objects && !e.named {
		f.Archive = e.source
	}
	return f
}

// open reads an entry, out of an archive if pack is given.
// Errors of the entry are sent on, errors of the run returned.
func (r *Reader) open(ctx context.Context, e entry, open func() (io.ReadCloser, error), pack *packing) error {
	if r.files++; r.files > r.Limits.Files {
		return r.fail(ctx, entry{name: e.name, named: true}, input.TooMany(r.Limits.Files, "files"))
	}
	in, err := open()
	if err == nil {
		defer in.Close()
		s := r.stream(r.measured(in, pack), in)
		defer r.done(s)
		err = r.content(ctx, e, s)
	}
	if err != nil && ctx.Err() == nil {
		return r.fail(ctx, e, err)
	}
	return ctx.Err()
}
