package yamlscan

import (
	"bytes"
	"context"
	"errors"
	"io"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// Send splits a file into documents, and sends those of wanted kinds to the parsing workers; the others
// are only counted as dropped. It returns only read errors, since parse errors go to the Merger. A List
// that is too long to parse at once arrives in portions, which long keeps track of.
func (s *Stream) Send(ctx context.Context, f *File, in io.Reader) error {
	splitter := newSplitter(in, s.parser.limits.DocumentBytes)
	splitter.maxFileBytes = s.parser.limits.FileBytes
	splitter.newBuffer = s.getBuffer
	splitter.messages = f.Messages
	long := &longList{drop: s.parser.drop}
	if s.splitsLists {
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

		meta, drop := scanTypeMeta(c.data, s.parser.drop)
		if drop && !long.begun {
			dropped++
			s.putBuffer(c.data)
			continue
		}

		c.rendered = f.Rendered
		req := request{file: f, chunk: c, dropped: dropped, endOfFile: splitter.atEOF()}
		dropped = 0
		if long.begun {
			err = s.sendPortion(ctx, req, long)
		} else if sent, sendErr := s.sendDocument(ctx, req, meta); sendErr != nil || !sent {
			// A list without wanted items counts as dropped, and the end of the file is sent later.
			dropped = req.dropped + 1
			req.endOfFile = false
			err = sendErr
		}
		if err != nil || req.endOfFile {
			return err
		}

		if !c.continues {
			*long = longList{drop: long.drop}
			splitter.portionThreshold = int(s.parser.limits.ParseBytes)
		}
	}
}

// sendDocument sends one document. Of a list it sends only the wanted items, or nothing if there are
// none.
func (s *Stream) sendDocument(ctx context.Context, req request, meta typeMeta) (sent bool, err error) {
	if !s.splitsLists || meta.isCertain() && !bytes.HasSuffix(meta.kind, []byte("List")) {
		return true, s.send(ctx, req)
	}
	list, cut := cutList(req.chunk.data, s.parser.drop)
	switch {
	case !cut:
		return true, s.send(ctx, req)
	case len(list.items) == 0:
		return false, nil
	}
	req.splitList = &splitList{whole: req.chunk}
	return true, s.sendList(ctx, req, list)
}

// sendList sends the items of a list in batches, and then its frame (the list without its items).
func (s *Stream) sendList(ctx context.Context, req request, list textList) error {
	frame, end := list.withoutItems(req.chunk), req.endOfFile
	req.endOfFile = false
	if err := s.sendItems(ctx, &req, list.items); err != nil {
		return err
	}
	req.chunk = frame
	req.items = nil
	req.isFrame = true
	req.endOfFile = end
	return s.send(ctx, req)
}

// sendItems sends list items in batches. Their positions are relative to the request's chunk.
func (s *Stream) sendItems(ctx context.Context, req *request, items []lineRange) error {
	req.chunk.data = nil
	for len(items) > 0 {
		n, size := 0, 0
		for n < len(items) && size < itemBatchSize {
			size += len(items[n].data)
			n++
		}
		req.items = items[:n]
		if err := s.send(ctx, *req); err != nil {
			return err
		}
		items = items[n:]
		req.dropped = 0 // counted with the first batch
	}
	return nil
}

// sendPortion sends the items of one portion of a long list and, after the last portion, the frame.
func (s *Stream) sendPortion(ctx context.Context, req request, long *longList) error {
	if long.splitList == nil {
		long.splitList, long.line = new(splitList), req.chunk.line
	}
	req.splitList = long.splitList
	if req.chunk.continues {
		return s.sendItems(ctx, &req, long.wantedItems())
	}
	if !long.splitPortion(req.chunk.data) || long.list.itemTypeMeta().uncertain {
		err := tooLongToParseError(s.parser.limits.ParseBytes)
		return &input.Error{Position: model.Position{File: req.file.Name, Line: long.line}, Problem: err.Error(), Err: err}
	}
	long.list.items = long.wantedItems()
	// The head (the text before the items) came with the first portion, so its relative line is
	// negative.
	long.list.head[0].line = long.line - req.chunk.line
	return s.sendList(ctx, req, long.list)
}

// Fail sends the error that stopped the reading of a file.
func (s *Stream) Fail(ctx context.Context, f *File, err error) error {
	return s.send(ctx, request{file: f, readErr: err, endOfFile: true})
}
