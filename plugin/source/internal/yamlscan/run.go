// Package yamlscan makes documents with positions of text in YAML or, with jsonscan, in JSON. It
// skips the kinds that are not wanted, and reads long lists item by item.
package yamlscan

import (
	"context"
	"errors"
	"runtime"
	"sync"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/trim"
)

// inFlight bounds the bytes of text between the reader and the snapshot.
const inFlight = 32 << 20

// File is one file, or one member of an archive, on its way.
type File struct {
	Name string
	// Tolerated files become problems of the snapshot when they are broken.
	Tolerated bool
	// Found files of manifests were not named: broken text in them matters only if
	// it is about something that is wanted. Of a dump every broken file is told.
	Found bool
	// Rendered text has no lines in any file.
	Rendered bool
	// Archive is set for a member of a named archive that may be rendered.
	Archive  *pipeline.Source
	Messages Messages
	// Input is told what a named file holds, and is nil for any other.
	Input *coverage.Input
	// The rest belongs to the merger: the documents so far, and whether a
	// problem is recorded.
	documents int
	broken    bool
}

// piece is a part of the input: text to parse, or news about a file.
type piece struct {
	file  *File
	chunk chunk
	// dropped counts the documents before this one that are left out.
	dropped int
	// group is set for a list that was cut: for some of its items, and for its
	// frame, which comes last.
	group *group
	items []textItem
	frame bool
	// unread is why the file could not be read, end that it is at its end.
	unread error
	end    bool
}

// group is a list whose items are parsed one by one. If one cannot be parsed by
// itself, the whole decides; there is none if the list is too long for that.
type group struct {
	whole chunk
	items []model.Value
	err   error
}

// outcome is what the text of a piece yields.
type outcome struct {
	docs      []Document
	documents int
	items     []model.Value
	err       error
	// beside is set when the text that cannot be parsed mentions nothing wanted.
	beside bool
}

// part is a piece with its outcome.
type part struct {
	piece
	outcome
}

// job is some pieces that follow each other: many documents are short, and handing
// each over alone would cost as much as parsing it. The outcomes are there once done
// is closed.
type job struct {
	parts []part
	bytes int
	done  chan struct{}
}

// jobSize is how much text goes into one job, if documents are shorter.
const jobSize = 64 << 10

// weight counts what stands around the texts, too.
func (j *job) weight() int64 { return min(int64(j.bytes+512*len(j.parts)), inFlight) }

// Stream is the way from the reader to the merger: many parse at once, and the
// results come out in the order of the input.
type Stream struct {
	parser   parser
	workers  int
	cutLists bool
	order    chan *job
	work     chan *job
	bytes    *semaphore.Weighted
	buffers  sync.Pool
	// next is the job that is being filled.
	next job
}

// Options say how a stream is read.
type Options struct {
	Limits input.Limits
	// Workers bounds parallel parsing; 0 means GOMAXPROCS.
	Workers int
	// Objects says that documents matter only as objects: then long lists come in parts, and
	// fields that no rule reads are left out.
	Objects bool
	// Drop names objects that need not be parsed; nil if all are wanted.
	Drop input.DropFunc
}

// NewStream returns a stream for one call of Run.
func NewStream(o Options) *Stream {
	p := parser{limits: o.Limits, drop: o.Drop}
	if o.Objects {
		p.excess = trim.Excess
	}
	if o.Workers <= 0 {
		o.Workers = runtime.GOMAXPROCS(0)
	}
	return &Stream{
		parser: p, workers: o.Workers, cutLists: o.Objects,
		order: make(chan *job, 64), work: make(chan *job, 64),
		bytes: semaphore.NewWeighted(inFlight),
	}
}

// Run calls read, which sends the files, and parses and merges them. The error is the first one
// in input order.
func (l *Stream) Run(ctx context.Context, read func(context.Context) error, m *Merger) error {
	m.parser = l.parser
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error {
		defer close(l.order)
		defer close(l.work)
		if err := read(ctx); err != nil {
			return err
		}
		return l.flush(ctx)
	})
	for range l.workers {
		group.Go(func() error {
			p := l.parser
			p.scan = tree.NewScanner()
			for j := range l.work {
				for i := range j.parts {
					l.parse(p, &j.parts[i])
				}
				close(j.done)
			}
			return nil
		})
	}
	group.Go(func() error {
		for j := range l.order {
			<-j.done
			l.bytes.Release(j.weight())
			for i := range j.parts {
				if err := m.take(&j.parts[i]); err != nil {
					return err
				}
			}
		}
		return nil
	})
	return group.Wait()
}

// send puts a piece into the stream, in order.
func (l *Stream) send(ctx context.Context, p piece) error {
	l.next.parts = append(l.next.parts, part{piece: p})
	l.next.bytes += len(p.chunk.data)
	for _, item := range p.items {
		l.next.bytes += len(item.data)
	}
	if l.next.weight() < jobSize {
		return nil
	}
	return l.flush(ctx)
}

// flush hands over what was sent.
func (l *Stream) flush(ctx context.Context) error {
	j := l.next
	l.next = job{parts: make([]part, 0, len(j.parts))}
	j.done = make(chan struct{})
	if err := l.bytes.Acquire(ctx, j.weight()); err != nil {
		return err
	}
	select {
	case l.order <- &j:
	case <-ctx.Done():
		return ctx.Err()
	}
	select {
	case l.work <- &j:
		return nil
	case <-ctx.Done():
		close(j.done)
		return ctx.Err()
	}
}

func (l *Stream) parse(p parser, j *part) {
	switch {
	case j.piece.items != nil:
		j.outcome.items, j.err = p.items(j.piece.items, j.chunk, j.file.Name)
		j.piece.items = nil
	case len(j.chunk.data) > 0:
		j.docs, j.documents, j.err = p.parse(j.chunk, j.file.Name)
		j.beside = j.err != nil && j.file.Found && !errors.Is(j.err, tree.ErrLimit) && !input.Mentions(j.chunk.data, p.drop)
		l.giveBack(j.chunk.data)
		j.chunk.data = nil
	}
}

// buffer and giveBack recycle the text of documents: trees do not refer to it.
func (l *Stream) buffer() []byte {
	if b, ok := l.buffers.Get().(*[]byte); ok {
		return (*b)[:0]
	}
	return nil
}

func (l *Stream) giveBack(b []byte) {
	if 0 < cap(b) && cap(b) <= 1<<20 {
		l.buffers.Put(&b)
	}
}
