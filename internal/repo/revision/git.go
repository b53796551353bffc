package revision

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strconv"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
)

// ErrNotCloned means that a revision lists a file whose content the clone does not hold.
var ErrNotCloned = errors.New("this clone lacks the content of the file")

type cancelKey struct{}

// RequireContent returns a context that ends when a file of a Commit is read that the clone
// lacks, with an ErrNotCloned as its cause. Many readers take a file that they cannot read as
// broken or absent, which here would be a wrong statement about the base.
func RequireContent(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(ctx)
	return context.WithValue(ctx, cancelKey{}, cancel), func() { cancel(nil) }
}

// blobs reads objects through one `git cat-file`, which ends with the context.
type blobs struct {
	ctx context.Context
	dir string
	// required, if set, is the revision to which RequireContent applies.
	required string

	mu  sync.Mutex
	in  io.Writer
	out *bufio.Reader
	// stop ends the process.
	stop context.CancelFunc
	// submodules are the readers of those that are checked out.
	submodules map[string]*blobs
}

func (b *blobs) submodule(name string) *blobs {
	if b.submodules == nil {
		b.submodules = map[string]*blobs{}
	}
	if b.submodules[name] == nil {
		b.submodules[name] = &blobs{ctx: b.ctx, dir: filepath.Join(b.dir, name), required: b.required}
	}
	return b.submodules[name]
}

func (b *blobs) start() error {
	ctx, stop := context.WithCancel(b.ctx)
	cmd := git.Command(ctx, b.dir, "cat-file", "--batch")
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	if err := cmp.Or(inErr, outErr, cmd.Start()); err != nil {
		stop()
		return err
	}
	b.in, b.out, b.stop = in, bufio.NewReader(out), stop
	context.AfterFunc(ctx, func() { _ = cmd.Wait() }) // it was killed
	return nil
}

func (b *blobs) read(e *entry) ([]byte, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.in == nil {
		if err := b.start(); err != nil {
			return nil, err
		}
	}
	if _, err := io.WriteString(b.in, e.id+"\n"); err != nil {
		return nil, err
	}
	header, _ := b.out.ReadString('\n') // git may exit over a missing object
	_, digits, _ := strings.Cut(strings.TrimSpace(header), " blob ")
	size, err := strconv.Atoi(digits)
	if err != nil {
		b.stop()
		b.in = nil
		return nil, cmp.Or(b.ctx.Err(), b.missing(e))
	}
	if size > MaxFileBytes {
		_, err = b.out.Discard(size + 1)
		return nil, cmp.Or(err, errTooLarge)
	}
	data := make([]byte, size+1) // a newline follows
	_, err = io.ReadFull(b.out, data)
	return data[:size], err
}

func (b *blobs) missing(e *entry) error {
	if b.required == "" {
		return fmt.Errorf("%w: check it out, or clone without --filter", ErrNotCloned)
	}
	err := fmt.Errorf("%w: in a partial clone, run `git diff --stat %s` to download the files that differ, or clone without --filter", ErrNotCloned, b.required)
	if cancel, ok := b.ctx.Value(cancelKey{}).(context.CancelCauseFunc); ok {
		cancel(fmt.Errorf("%s:%s: %w", b.required, e.path, err))
	}
	return err
}
