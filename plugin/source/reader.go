package source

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

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
)

// reader walks over the input, cuts it into documents and sends them down the
// line. What is wrong with the input goes the same way, in order; its own
// errors are about the run.
type reader struct {
	Options
	line *line
	// cut allows to send long lists in parts.
	cut bool

	skipped, files int
	total          int64
	stdinRead      bool
	spare          []*bufio.Reader
	// unrendered is set when a folder or archive has a kustomization or a chart.
	unrendered bool
	// sources say what each named input is.
	sources []*pipeline.Source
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
func (r *reader) newSource(name, called string) entry {
	source := &pipeline.Source{Name: filepath.ToSlash(name)}
	r.sources = append(r.sources, source)
	return entry{name: name, called: called, named: true, source: source}
}

func (r *reader) read(ctx context.Context) error {
	if r.Kustomize != "" {
		return r.kustomization(ctx)
	}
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
func (r *reader) path(ctx context.Context, name string) error {
	if name == stdin {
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
	if err := refusePatch(name); err != nil && r.cut {
		return r.fail(ctx, e, err)
	}
	open := func() (io.ReadCloser, error) { return os.Open(name) }
	if info.Mode().IsRegular() {
		return r.open(ctx, e, open, nil)
	}
	return r.pipe(ctx, e, open)
}

func (r *reader) standardInput(ctx context.Context) error {
	e := r.newSource(stdin, "")
	if r.stdinRead {
		return r.fail(ctx, e, errors.New("named twice: it can be read only once"))
	}
	r.stdinRead = true
	return r.pipe(ctx, e, func() (io.ReadCloser, error) { return io.NopCloser(r.Stdin), nil })
}

// glob reads what matches, as if each were named.
func (r *reader) glob(ctx context.Context, pattern string) error {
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

func (r *reader) directory(ctx context.Context, name string) error {
	dir, err := openDir(name)
	if err != nil {
		return r.fail(ctx, entry{name: name, named: true}, err)
	}
	return errors.Join(r.folder(ctx, inFolder(name), dir), dir.Close())
}

// fail sends an error about an entry.
func (r *reader) fail(ctx context.Context, e entry, err error) error {
	f := r.file(e)
	return r.line.send(ctx, piece{file: f, unread: fileError(e.name, err), end: true})
}

func (r *reader) file(e entry) *file {
	f := &file{name: filepath.ToSlash(e.name), tolerated: r.Tolerant && !e.named, found: !e.named && (!r.Tolerant || r.Revision != "")}
	if r.cut && !e.named {
		f.archive = e.source
	}
	return f
}

// open reads an entry, out of an archive if pack is given.
// Errors of the entry are sent on, errors of the run returned.
func (r *reader) open(ctx context.Context, e entry, open func() (io.ReadCloser, error), pack *packing) error {
	if r.files++; r.files > r.Limits.Files {
		return r.fail(ctx, entry{name: e.name, named: true}, tooMany(r.Limits.Files, "files"))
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

// documents cuts a stream into documents and sends them.
func (r *reader) documents(ctx context.Context, f *file, in io.Reader) error {
	s := newSplitter(in, r.Limits.DocumentBytes)
	s.fileMax, s.fresh = r.Limits.FileBytes, r.line.buffer
	long := &longList{drop: r.line.parser.drop}
	if r.cut {
		s.portion, s.ask = long.portion, int(r.Limits.ParseBytes)
	}
	dropped := 0
	for {
		c, err := s.next()
		if errors.Is(err, io.EOF) {
			r.line.giveBack(s.buf)
			return r.line.send(ctx, piece{file: f, dropped: dropped, end: true})
		}
		if err != nil {
			return s.error(f.name, err)
		}
		id, drop := identify(c.data, r.line.parser.drop)
		if drop && !long.begun {
			dropped++
			r.line.giveBack(c.data)
			continue
		}
		c.rendered = f.rendered
		p := piece{file: f, chunk: c, dropped: dropped, end: s.ended()}
		dropped = 0
		if long.begun {
			err = r.long(ctx, p, long)
		} else if sent, failed := r.document(ctx, p, id); failed != nil || !sent {
			dropped, err, p.end = p.dropped+1, failed, false
		}
		if err != nil || p.end {
			return err
		}
		if !c.more {
			*long = longList{drop: long.drop}
			s.ask = int(r.Limits.ParseBytes)
		}
	}
}

// document sends one document, of a list only what is wanted. A list of which
// nothing is wanted is not sent at all.
func (r *reader) document(ctx context.Context, p piece, id identity) (sent bool, err error) {
	if !r.cut || id.known() && !bytes.HasSuffix(id.kind, []byte("List")) {
		return true, r.line.send(ctx, p)
	}
	l, cut := cutList(p.chunk.data, r.line.parser.drop)
	switch {
	case !cut:
		return true, r.line.send(ctx, p)
	case len(l.items) == 0:
		return false, nil
	}
	p.group = &group{whole: p.chunk}
	return true, r.list(ctx, p, l)
}

// list sends the items of a list in groups, and then its frame.
func (r *reader) list(ctx context.Context, p piece, l textList) error {
	frame, end := l.frame(p.chunk), p.end
	p.end = false
	if err := r.items(ctx, &p, l.items); err != nil {
		return err
	}
	p.chunk, p.items, p.frame, p.end = frame, nil, true, end
	return r.line.send(ctx, p)
}

// items sends items of a list; positions are counted from the piece's chunk.
func (r *reader) items(ctx context.Context, p *piece, items []textItem) error {
	p.chunk.data = nil
	for len(items) > 0 {
		n, size := 0, 0
		for n < len(items) && size < groupSize {
			size += len(items[n].data)
			n++
		}
		p.items = items[:n]
		if err := r.line.send(ctx, *p); err != nil {
			return err
		}
		items, p.dropped = items[n:], 0
	}
	return nil
}

// long sends a portion of a long list.
func (r *reader) long(ctx context.Context, p piece, l *longList) error {
	if l.group == nil {
		l.group, l.line = new(group), p.chunk.line
	}
	p.group = l.group
	if p.chunk.more {
		return r.items(ctx, &p, l.keep())
	}
	if !l.find(p.chunk.data) || l.list.identity().doubt {
		err := refused(r.Limits.ParseBytes)
		return &Error{Position: checks.Position{File: p.file.name, Line: l.line}, Problem: err.Error(), Err: err}
	}
	l.list.items = l.keep()
	l.list.head[0].line = l.line - p.chunk.line
	return r.list(ctx, p, l.list)
}
