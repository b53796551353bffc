package yamlscan

import (
	"bytes"
	"context"
	"errors"
	"io"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// Send splits a file into documents, and sends the wanted ones to the workers. It returns only errors
// of reading; parse errors reach the Merger. A list that is too long to parse at once is sent in
// portions.
func (s *Stream) Send(ctx context.Context, f *File, in io.Reader) error {
	splitter := newSplitter(in, s.parser.limits.DocumentBytes)
	splitter.maxFileBytes = s.parser.limits.FileBytes
	splitter.newBuffer = s.getBuffer
	splitter.messages = f.Messages
	long := &longList{drop: s.parser.drop}
	if s.cutLists {
		splitter.portionLength, splitter.portionThreshold = long.completeItemBytes, int(s.parser.limits.ParseBytes)
	}

	dropped := 0
	for {
		c, err := splitter.next()
		if errors.Is(err, io.EOF) {
			s.putBuffer(splitter.buf)
			return s.send(ctx, request{file: f, dropped: dropped, endOfFile: true})
		}
		if err != nil {
			return splitter.wrapError(f.Name, err)
		}

		id, drop := scanTypeMeta(c.data, s.parser.drop)
		if drop && !long.begun {
			dropped++
			s.putBuffer(c.data)
			continue
		}

		c.rendered = f.Rendered
		p := request{file: f, chunk: c, dropped: dropped, endOfFile: splitter.atEOF()}
		dropped = 0
		if long.begun {
			err = s.sendPortion(ctx, p, long)
		} else if sent, sendErr := s.sendDocument(ctx, p, id); sendErr != nil || !sent {
			// A list without wanted items counts as dropped, and the end of the file is sent later.
			dropped = p.dropped + 1
			p.endOfFile = false
			err = sendErr
		}
		if err != nil || p.endOfFile {
			return err
		}

		if !c.more {
			*long = longList{drop: long.drop}
			splitter.portionThreshold = int(s.parser.limits.ParseBytes)
		}
	}
}

// sendDocument sends one document. Of a list it sends only the wanted items, or nothing if there are
// none.
func (s *Stream) sendDocument(ctx context.Context, p request, id typeMeta) (sent bool, err error) {
	if !s.cutLists || id.isCertain() && !bytes.HasSuffix(id.kind, []byte("List")) {
		return true, s.send(ctx, p)
	}
	list, cut := cutList(p.chunk.data, s.parser.drop)
	switch {
	case !cut:
		return true, s.send(ctx, p)
	case len(list.items) == 0:
		return false, nil
	}
	p.splitList = &splitList{whole: p.chunk}
	return true, s.sendList(ctx, p, list)
}

// sendList sends the items of a list in batches, and then its frame (the list without its items).
func (s *Stream) sendList(ctx context.Context, p request, list textList) error {
	frame, end := list.withoutItems(p.chunk), p.endOfFile
	p.endOfFile = false
	if err := s.sendItems(ctx, &p, list.items); err != nil {
		return err
	}
	p.chunk = frame
	p.items = nil
	p.isFrame = true
	p.endOfFile = end
	return s.send(ctx, p)
}

// sendItems sends list items in batches. Their positions are relative to the request's chunk.
func (s *Stream) sendItems(ctx context.Context, p *request, items []lineRange) error {
	p.chunk.data = nil
	for len(items) > 0 {
		n, size := 0, 0
		for n < len(items) && size < itemBatchSize {
			size += len(items[n].data)
			n++
		}
		p.items = items[:n]
		if err := s.send(ctx, *p); err != nil {
			return err
		}
		items = items[n:]
		p.dropped = 0 // counted with the first batch
	}
	return nil
}

// sendPortion sends the items of one portion of a long list and, after the last portion, the frame.
func (s *Stream) sendPortion(ctx context.Context, p request, long *longList) error {
	if long.splitList == nil {
		long.splitList, long.line = new(splitList), p.chunk.line
	}
	p.splitList = long.splitList
	if p.chunk.more {
		return s.sendItems(ctx, &p, long.wantedItems())
	}
	if !long.splitPortion(p.chunk.data) || long.list.itemTypeMeta().uncertain {
		err := tooLongToParseError(s.parser.limits.ParseBytes)
		return &input.Error{Position: model.Position{File: p.file.Name, Line: long.line}, Problem: err.Error(), Err: err}
	}
	long.list.items = long.wantedItems()
	// The head was read with the first portion, so its line is before this chunk.
	long.list.head[0].line = long.line - p.chunk.line
	return s.sendList(ctx, p, long.list)
}

// Fail sends the error that stopped the reading of a file.
func (s *Stream) Fail(ctx context.Context, f *File, err error) error {
	return s.send(ctx, request{file: f, readErr: err, endOfFile: true})
}
