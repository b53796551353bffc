package revision

import (
	"bytes"
	"context"
	"sync"
	"sync/atomic"
)

// Checkout is like Directory, but its files have the line endings that a commit would store. Unlike WorkTree,
// it has the files that git ignores, and starts git only when it reads a file with CRLF.
func Checkout(ctx context.Context, dir string) *Tree {
	lineEnds := LineEndsOf(ctx)
	if lineEnds.AsOnDisk {
		return Directory(dir)
	}

	readFromDisk := diskReader(dir)
	workTree := sync.OnceValues(func() (*Tree, error) { return WorkTree(ctx, dir) })
	read := func(e *entry) ([]byte, error) {
		data, err := readFromDisk(e)
		if err != nil || !bytes.Contains(data, []byte("\r\n")) {
			return data, err
		}
		// Git has no say about a file that it ignores, or that is outside a repository.
		if tracked, err := workTree(); err == nil && tracked.IsFile(e.path) {
			committed, err := tracked.ReadFile(e.path)
			if len(committed) != len(data) {
				lineEnds.converted.Store(true)
			}
			return committed, err
		}
		return data, nil
	}
	return directory(dir, read)
}

// LineEnds controls the trees of Checkout. Releases up to v0.15.0 stored digests of the bytes on disk, so a
// command that finds no match may read its input again in that way.
type LineEnds struct {
	// AsOnDisk switches the conversion off.
	AsOnDisk  bool
	converted atomic.Bool
}

// WereConverted reports whether AsOnDisk would have made a difference so far.
func (l *LineEnds) WereConverted() bool { return l.converted.Load() }

type lineEndsKey struct{}

// WithLineEnds applies l to every Checkout of the returned context.
func WithLineEnds(ctx context.Context, l *LineEnds) context.Context {
	return context.WithValue(ctx, lineEndsKey{}, l)
}

// WithCommittedLineEnds returns a context in which Checkout converts line endings, and records that it did.
func WithCommittedLineEnds(ctx context.Context) context.Context {
	l := LineEndsOf(ctx)
	if l.AsOnDisk {
		l = new(LineEnds)
	}
	return WithLineEnds(ctx, l)
}

// LineEndsOf returns the LineEnds of a context, or else new ones.
func LineEndsOf(ctx context.Context) *LineEnds {
	if l, ok := ctx.Value(lineEndsKey{}).(*LineEnds); ok {
		return l
	}
	return new(LineEnds)
}
