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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/trim"
)

// maxBytesInFlight limits the text that is read but not yet merged.
const maxBytesInFlight = 32 << 20

// File describes a file, or a member of an archive, that is being read.
type File struct {
	Name string
	// Tolerated makes an error in the file a recorded problem instead of ending the run.
	Tolerated bool
	// MayBeOtherYAML marks a manifest that was found in a folder, rather than named. A parse error in it
	// matters only if the text mentions a wanted kind. It is false for the files of a cluster dump.
	MayBeOtherYAML bool
	// Rendered text has no lines in any file.
	Rendered bool
	// Archive is set for a member of a named archive that may be rendered.
	Archive  *pipeline.Source
	Messages Messages
	// Input receives what sort of content a named file has. It is nil for other files.
	Input *coverage.Input
	// Only the Merger uses these: the documents so far, and whether an error was recorded.
	documents int
	hasError  bool
}

// requestKind says what a request carries. A List that was cut into items is sent as any number of
// listItems, followed by one listFrame.
type requestKind int

const (
	noText        requestKind = iota // The request only counts dropped documents, or ends the file.
	readFailure                      // readErr has stopped the reading of the file.
	wholeDocument                    // chunk is a document.
	listItems                        // itemTexts are a batch of a List's items, and chunk has only their position.
	listFrame                        // chunk is the List without its items.
)

// request is one message from the reader to the workers and the Merger.
type request struct {
	kind requestKind
	file *File
	// dropped counts the documents of unwanted kinds since the previous request.
	dropped   int
	endOfFile bool

	chunk     chunk
	itemTexts []lineRange
	// splitList is shared by all requests for one List.
	splitList *splitList
	readErr   error
}

// splitList collects the items of a list that are parsed one by one. If one fails, whole is parsed
// instead. whole is empty if the list is too long for that.
type splitList struct {
	whole chunk
	items []model.Value
	err   error
}

// result is the outcome of parsing a request. documents also counts the dropped ones.
type result struct {
	docs      []Document
	documents int
	items     []model.Value
	err       error
	// isErrIgnorable is set if the text that failed to parse mentions no wanted kind.
	isErrIgnorable bool
}

// task is a request with the result that a worker fills in.
type task struct {
	request
	result
}

// job is a batch of consecutive tasks, because handing over each short document would cost as much as
// parsing it. The results are valid once done is closed.
type job struct {
	tasks []task
	bytes int
	done  chan struct{}
}

// jobSize is how much text goes into one job, if documents are shorter.
const jobSize = 64 << 10

// weight estimates the job's memory, with an overhead for each task.
func (j *job) weight() int64 { return min(int64(j.bytes+512*len(j.tasks)), maxBytesInFlight) }

// Stream connects a reader to a Merger. It parses in parallel, and delivers the results in input order.
type Stream struct {
	parser      parser
	workers     int
	splitsLists bool
	order       chan *job // to the Merger
	work        chan *job // to the workers
	inFlight    *semaphore.Weighted
	buffers     sync.Pool
	// next is the job that is being filled.
	next job
}

// Options say how a stream is read.
type Options struct {
	Limits input.Limits
	// Workers bounds parallel parsing; 0 means GOMAXPROCS.
	Workers int
	// Objects reads documents as Kubernetes objects. Long lists are then parsed item by item, and
	// fields that no rule reads are left out.
	Objects bool
	// Drop selects the objects that need not be parsed. It is nil if all are wanted.
	Drop input.DropFunc
}

// NewStream returns a stream for one call of Run.
func NewStream(o Options) *Stream {
	p := parser{limits: o.Limits, drop: o.Drop}
	if o.Objects {
		p.unusedFields = trim.Excess
	}
	if o.Workers <= 0 {
		o.Workers = runtime.GOMAXPROCS(0)
	}
	return &Stream{
		parser: p, workers: o.Workers, splitsLists: o.Objects,
		order: make(chan *job, 64), work: make(chan *job, 64),
		inFlight: semaphore.NewWeighted(maxBytesInFlight),
	}
}

// Run calls read, which must send the files, and parses and merges them concurrently. It returns the
// first error in input order.
func (s *Stream) Run(ctx context.Context, read func(context.Context) error, m *Merger) error {
	m.parser = s.parser
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error {
		defer close(s.order)
		defer close(s.work)
		if err := read(ctx); err != nil {
			return err
		}
		return s.flush(ctx)
	})
	for range s.workers {
		group.Go(func() error {
			p := s.parser
			p.scan = tree.NewScanner()
			for j := range s.work {
				for i := range j.tasks {
					s.parse(p, &j.tasks[i])
				}
				close(j.done)
			}
			return nil
		})
	}
	group.Go(func() error {
		for j := range s.order {
			<-j.done
			s.inFlight.Release(j.weight())
			for i := range j.tasks {
				if err := m.add(&j.tasks[i]); err != nil {
					return err
				}
			}
		}
		return nil
	})
	return group.Wait()
}

// send adds a request to the next job, and starts the job when it is full.
func (s *Stream) send(ctx context.Context, p request) error {
	s.next.tasks = append(s.next.tasks, task{request: p})
	s.next.bytes += len(p.chunk.data)
	for _, item := range p.itemTexts {
		s.next.bytes += len(item.data)
	}
	if s.next.weight() < jobSize {
		return nil
	}
	return s.flush(ctx)
}

// flush queues the next job for the workers and, in order, for the Merger.
func (s *Stream) flush(ctx context.Context) error {
	j := s.next
	s.next = job{tasks: make([]task, 0, len(j.tasks))}
	j.done = make(chan struct{})
	if err := s.inFlight.Acquire(ctx, j.weight()); err != nil {
		return err
	}
	select {
	case s.order <- &j:
	case <-ctx.Done():
		return ctx.Err()
	}
	select {
	case s.work <- &j:
		return nil
	case <-ctx.Done():
		close(j.done)
		return ctx.Err()
	}
}

func (s *Stream) parse(p parser, t *task) {
	switch {
	case t.kind == listItems:
		t.items, t.err = p.parseItems(t.itemTexts, t.chunk, t.file.Name)
		t.itemTexts = nil
	case len(t.chunk.data) > 0:
		t.docs, t.documents, t.err = p.parse(t.chunk, t.file.Name)
		t.isErrIgnorable = t.err != nil && t.file.MayBeOtherYAML && !errors.Is(t.err, tree.ErrLimit) && !input.Mentions(t.chunk.data, p.drop)
		s.putBuffer(t.chunk.data)
		t.chunk.data = nil
	}
}

// getBuffer and putBuffer recycle the text buffers. Parsed trees do not refer to them.
func (s *Stream) getBuffer() []byte {
	if b, ok := s.buffers.Get().(*[]byte); ok {
		return (*b)[:0]
	}
	return nil
}

func (s *Stream) putBuffer(b []byte) {
	if 0 < cap(b) && cap(b) <= 1<<20 {
		s.buffers.Put(&b)
	}
}
