package yamlscan

import (
	"bytes"
	"context"
	"errors"
	"io"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// Send splits a file into documents, and sends requests to parse them to the workers:
//
//	Document                          Requests
//	an object of an unwanted kind     none; the next request counts it as dropped
//	a List without wanted items       likewise
//	a long or partly unwanted List    batches of listItems, then a listFrame: the text around the items
//	anything else                     one wholeDocument
//
// A List that is too long to keep in memory leaves the splitter in several portions, whose items are sent
// as they come. Send returns only read errors, since parse errors go to the Merger.
func (s *Stream) Send(ctx context.Context, f *File, in io.Reader) error {
	splitter := newSplitter(in, s.parser.limits.DocumentBytes)
	splitter.maxFileBytes = s.parser.limits.FileBytes
	splitter.newBuffer = s.getBuffer
	splitter.messages = f.Messages
	long := &longList{drop: s.parser.drop}
	if s.splitsLists {
		// When a document outgrows the threshold, splitter.next calls cutPortion. If that recognizes a
		// List, long.isDetected becomes true, and long.portion has the items of the returned chunk.
		splitter.portionLength, splitter.portionThreshold = long.cutPortion, int(s.parser.limits.ParseBytes)
	}

	// dropped counts the unwanted documents since the last request. The next request reports them.
	dropped := 0
	for {
		c, err := splitter.next()
		if errors.Is(err, io.EOF) {
			s.putBuffer(splitter.buf)
			return s.send(ctx, request{kind: noText, file: f, dropped: dropped, endOfFile: true})
		}
		if err != nil {
			return splitter.wrapError(f.Name, err)
		}

		meta, drop := scanTypeMeta(c.data, s.parser.drop)
		if drop && !long.isDetected() {
			dropped++
			s.putBuffer(c.data)
			continue
		}

		c.rendered = f.Rendered
		req := request{kind: wholeDocument, file: f, chunk: c, dropped: dropped, endOfFile: splitter.atEOF()}
		sent := true
		if long.isDetected() {
			err = s.sendPortion(ctx, req, long)
		} else {
			sent, err = s.sendDocument(ctx, req, meta)
		}
		switch {
		case err != nil:
			return err
		case !sent:
			dropped++ // The document is a List without wanted items.
		case req.endOfFile:
			return nil
		default:
			dropped = 0
		}

		if !c.continues { // The next chunk begins a new document.
			*long = longList{drop: long.drop}
			splitter.portionThreshold = int(s.parser.limits.ParseBytes)
		}
	}
}

// sendDocument sends one document. Of a list it sends only the wanted items, or nothing if there are
// none.
func (s *Stream) sendDocument(ctx context.Context, req request, meta typeMeta) (sent bool, err error) {
	isSingleObject := meta.isCertain() && !bytes.HasSuffix(meta.kind, []byte("List"))
	if !s.splitsLists || isSingleObject {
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

// sendList sends the items of a list, and then the text around them, which completes the document.
func (s *Stream) sendList(ctx context.Context, req request, list textList) error {
	frame := req
	frame.kind = listFrame
	frame.chunk = list.withoutItems(req.chunk)
	if len(list.items) > 0 {
		frame.dropped = 0 // The first batch of items reports them.
	}

	req.endOfFile = false // The frame follows.
	if err := s.sendItems(ctx, req, list.items); err != nil {
		return err
	}
	return s.send(ctx, frame)
}

// sendItems sends list items in batches. Their positions are relative to the request's chunk.
func (s *Stream) sendItems(ctx context.Context, req request, items []lineRange) error {
	req.kind = listItems
	req.chunk.data = nil
	for len(items) > 0 {
		n, size := 0, 0
		for n < len(items) && size < itemBatchSize {
			size += len(items[n].data)
			n++
		}
		req.itemTexts = items[:n]
		if err := s.send(ctx, req); err != nil {
			return err
		}
		items = items[n:]
		req.dropped = 0 // The first batch has reported them.
	}
	return nil
}

// sendPortion sends the items of one portion of a long list. The last portion completes the document.
func (s *Stream) sendPortion(ctx context.Context, req request, long *longList) error {
	if long.parsed == nil {
		long.parsed, long.startLine = new(splitList), req.chunk.line
	}
	req.splitList = long.parsed
	if req.chunk.continues {
		items := long.wantedItems(long.portion)
		if len(items) == 0 && req.dropped > 0 { // No batch of items would report the dropped documents.
			return s.send(ctx, request{kind: noText, file: req.file, dropped: req.dropped})
		}
		return s.sendItems(ctx, req, items)
	}

	list, ok := long.finish(req.chunk)
	if !ok {
		err := tooLongToParseError(s.parser.limits.ParseBytes)
		return &input.Error{Position: model.Position{File: req.file.Name, Line: long.startLine}, Problem: err.Error(), Err: err}
	}
	return s.sendList(ctx, req, list)
}

// Fail sends the error that stopped the reading of a file.
func (s *Stream) Fail(ctx context.Context, f *File, err error) error {
	return s.send(ctx, request{kind: readFailure, file: f, readErr: err, endOfFile: true})
}
