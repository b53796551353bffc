package yamlscan

import (
	"bytes"
	"context"
	"errors"
	"io"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// Send cuts a file into documents and sends them. Its error is about reading the file.
func (l *Stream) Send(ctx context.Context, f *File, in io.Reader) error {
	s := newSplitter(in, l.parser.limits.DocumentBytes)
	s.fileMax, s.fresh = l.parser.limits.FileBytes, l.buffer
	s.messages = f.Messages
	long := &longList{drop: l.parser.drop}
	if l.cutLists {
		s.portion, s.ask = long.portion, int(l.parser.limits.ParseBytes)
	}
	dropped := 0
	for {
		c, err := s.next()
		if errors.Is(err, io.EOF) {
			l.giveBack(s.buf)
			return l.send(ctx, piece{file: f, dropped: dropped, end: true})
		}
		if err != nil {
			return s.error(f.Name, err)
		}
		id, drop := identify(c.data, l.parser.drop)
		if drop && !long.begun {
			dropped++
			l.giveBack(c.data)
			continue
		}
		c.rendered = f.Rendered
		p := piece{file: f, chunk: c, dropped: dropped, end: s.ended()}
		dropped = 0
		if long.begun {
			err = l.long(ctx, p, long)
		} else if sent, failed := l.document(ctx, p, id); failed != nil || !sent {
			dropped, err, p.end = p.dropped+1, failed, false
		}
		if err != nil || p.end {
			return err
		}
		if !c.more {
			*long = longList{drop: long.drop}
			s.ask = int(l.parser.limits.ParseBytes)
		}
	}
}

// document sends one document, of a list only what is wanted. A list of which
// nothing is wanted is not sent at all.
func (l *Stream) document(ctx context.Context, p piece, id identity) (sent bool, err error) {
	if !l.cutLists || id.known() && !bytes.HasSuffix(id.kind, []byte("List")) {
		return true, l.send(ctx, p)
	}
	list, cut := cutList(p.chunk.data, l.parser.drop)
	switch {
	case !cut:
		return true, l.send(ctx, p)
	case len(list.items) == 0:
		return false, nil
	}
	p.group = &group{whole: p.chunk}
	return true, l.list(ctx, p, list)
}

// list sends the items of a list in groups, and then its frame.
func (l *Stream) list(ctx context.Context, p piece, list textList) error {
	frame, end := list.frame(p.chunk), p.end
	p.end = false
	if err := l.items(ctx, &p, list.items); err != nil {
		return err
	}
	p.chunk, p.items, p.frame, p.end = frame, nil, true, end
	return l.send(ctx, p)
}

// items sends items of a list; positions are counted from the piece's chunk.
func (l *Stream) items(ctx context.Context, p *piece, items []textItem) error {
	p.chunk.data = nil
	for len(items) > 0 {
		n, size := 0, 0
		for n < len(items) && size < groupSize {
			size += len(items[n].data)
			n++
		}
		p.items = items[:n]
		if err := l.send(ctx, *p); err != nil {
			return err
		}
		items, p.dropped = items[n:], 0
	}
	return nil
}

// long sends a portion of a long list.
func (l *Stream) long(ctx context.Context, p piece, long *longList) error {
	if long.group == nil {
		long.group, long.line = new(group), p.chunk.line
	}
	p.group = long.group
	if p.chunk.more {
		return l.items(ctx, &p, long.keep())
	}
	if !long.find(p.chunk.data) || long.list.identity().doubt {
		err := refused(l.parser.limits.ParseBytes)
		return &input.Error{Position: model.Position{File: p.file.Name, Line: long.line}, Problem: err.Error(), Err: err}
	}
	long.list.items = long.keep()
	long.list.head[0].line = long.line - p.chunk.line
	return l.list(ctx, p, long.list)
}

// Fail sends why a file cannot be read, or not to its end.
func (l *Stream) Fail(ctx context.Context, f *File, err error) error {
	return l.send(ctx, piece{file: f, unread: err, end: true})
}
