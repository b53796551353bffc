package checkrun

import (
	"bytes"
	"fmt"
	"io"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// A pipe is empty the second time, but a run may read its input again, for example to use the cache during
// an outage. This file keeps the content of pipes, and decides what can be read again.

// CanRunAgain is false if any input comes from a pipe, because each run keeps its own copies.
func (req *Request) CanRunAgain() bool {
	r := newReader(req)
	return r.canReadAgain() && len(r.pipedFiles) == 0
}

// canCompareAgain reports whether this run can repeat a comparison from the start.
func (r reader) canCompareAgain(first *comparison) bool {
	return first.rereading != readOnce && r.canReadAgain()
}

// canReadAgain is false if a side comes from a pipe that was not kept.
func (r reader) canReadAgain() bool {
	isStdinKept := r.stdin != nil && !r.stdin.isTooLarge
	for _, name := range lists.Filter(r.filenames(), workdir.IsPipe) {
		if name != "-" || !isStdinKept {
			return false
		}
	}
	return true
}

// pipedFiles reads each pipe of --values and --lookup once. With --values <(sops -d values.yaml), both
// sides of the change need the same content.
type pipedFiles map[string]func() ([]byte, error)

func newPipedFiles(in Input) pipedFiles {
	files := pipedFiles{}
	for _, name := range lists.Filter(slices.Concat(in.Values, in.Lookup), workdir.IsPipe) {
		files[name] = sync.OnceValues(func() ([]byte, error) { return readWorkTreeFile(name) })
	}
	return files
}

const (
	// maxPipedBytes bounds the copy of standard input for --checks or a selector.
	maxPipedBytes = 1 << 30
	// maxPipedBytesForOutage is lower, because outages are rare, and a larger input is not rendered anyway.
	maxPipedBytesForOutage = pipeline.MaxPipedArchive
)

// withStdinCopy keeps standard input in memory, if the run may read it again.
func (r reader) withStdinCopy() (reader, error) {
	if !r.hasPipe || !slices.Contains(r.filenames(), "-") {
		return r, nil
	}
	in := r.Input.Files.Stdin
	switch {
	case r.runsExtraChecks() || len(r.Selectors) > 0:
		data, err := inputfile.ReadAtMost(in, maxPipedBytes)
		if err != nil {
			return r, fmt.Errorf("read standard input: %w", err)
		}
		r.stdin = &stdinCopy{data: data, unread: bytes.NewReader(nil)}
	case r.Policy.options.Fetch:
		r.stdin = &stdinCopy{unread: in}
	}
	return r, nil
}

// stdinCopy has what was read from standard input so far.
type stdinCopy struct {
	data   []byte
	unread io.Reader
	// isTooLarge is true once data has been dropped. The current read still gets the whole input.
	isTooLarge bool
}

// fromStart returns the whole input. It must be called after the previous read has ended.
func (c *stdinCopy) fromStart() io.Reader {
	return io.MultiReader(bytes.NewReader(c.data), io.TeeReader(c.unread, c))
}

// Write implements io.Writer.
func (c *stdinCopy) Write(p []byte) (int, error) {
	if c.isTooLarge || len(c.data)+len(p) > maxPipedBytesForOutage {
		c.data, c.isTooLarge = nil, true
	} else {
		c.data = append(c.data, p...)
	}
	return len(p), nil
}
