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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// ErrNotCloned means that a revision lists a file whose content the clone does not hold.
var ErrNotCloned = errors.New("this clone lacks the content of the file")

type cancelKey struct{}

// RequireContent returns a context that is cancelled, with ErrNotCloned as its cause, when a file of a
// Commit is read that the clone lacks. Many callers treat an unreadable file as broken or absent, which
// would misrepresent that commit.
func RequireContent(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(ctx)
	return context.WithValue(ctx, cancelKey{}, cancel), func() { cancel(nil) }
}

// blobReader reads git objects through one `git cat-file` process, which ends with the context.
type blobReader struct {
	ctx context.Context
	dir string
	// requiredRef, if set, is the revision to which RequireContent applies.
	requiredRef string

	mu  sync.Mutex
	in  io.Writer
	out *bufio.Reader
	// stop ends the process.
	stop context.CancelFunc
	// submodules has a reader for each submodule that is checked out.
	submodules map[string]*blobReader
}

func (b *blobReader) submodule(name string) *blobReader {
	if b.submodules == nil {
		b.submodules = map[string]*blobReader{}
	}
	if b.submodules[name] == nil {
		b.submodules[name] = &blobReader{ctx: b.ctx, dir: filepath.Join(b.dir, name), requiredRef: b.requiredRef}
	}
	return b.submodules[name]
}

func (b *blobReader) start() error {
	ctx, stop := context.WithCancel(b.ctx)
	cmd := git.Command(ctx, b.dir, "cat-file", "--batch")
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	if err := cmp.Or(inErr, outErr, cmd.Start()); err != nil {
		stop()
		return err
	}
	b.in = in
	b.out = bufio.NewReader(out)
	b.stop = stop
	context.AfterFunc(ctx, func() { _ = cmd.Wait() }) // The process was killed, so its error is expected.
	return nil
}

func (b *blobReader) read(e *entry) ([]byte, error) {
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

	// git may exit on a missing object, and then the header has no size.
	header, _ := b.out.ReadString('\n')
	_, digits, _ := strings.Cut(strings.TrimSpace(header), " blob ")
	size, err := strconv.Atoi(digits)
	if err != nil {
		b.stop()
		b.in = nil
		return nil, cmp.Or(b.ctx.Err(), b.missingError(e))
	}
	if size > MaxFileBytes {
		_, err = b.out.Discard(size + 1)
		return nil, cmp.Or(err, errTooLarge)
	}
	data := make([]byte, size+1) // A newline follows the content.
	_, err = io.ReadFull(b.out, data)
	return data[:size], err
}

func (b *blobReader) missingError(e *entry) error {
	if b.requiredRef == "" {
		return fmt.Errorf("%w: check it out, or clone without --filter", ErrNotCloned)
	}
	err := fmt.Errorf("%w: in a partial clone, run `%s` to download the files that differ, or clone without --filter", ErrNotCloned, shell.Command("git diff --stat %s", b.requiredRef))
	if cancel, ok := b.ctx.Value(cancelKey{}).(context.CancelCauseFunc); ok {
		cancel(fmt.Errorf("%s:%s: %w", b.requiredRef, e.path, err))
	}
	return err
}
