package yamlscan

import (
	"bytes"
	"errors"
	"io"
	"regexp"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/docsize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/panics"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/jsonscan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/trim"
)

// parser turns the text of documents into trees, without aliases and with positions.
type parser struct {
	limits input.Limits
	// drop names objects that need not be parsed; nil if all are wanted.
	drop input.DropFunc
	// scan is used by one goroutine; nil makes one for each text.
	scan *tree.Scanner
	// unusedFields selects the fields to leave out. If nil, all are kept.
	unusedFields tree.Excess
}

// Document is one parsed document.
type Document struct {
	model.Value
	// index is the document's position among those of its chunk, from 0.
	index int
	// SplitItems are the items of a List that were parsed separately, and so are not in Value.
	SplitItems    []model.Value
	HasSplitItems bool
	// droppedItems is true for a list in JSON from which unwanted items were left out.
	droppedItems bool
	// Template is the chart template from Helm's "# Source:" comment.
	Template string
	// FirstLine is a line such as #cloud-config above the text.
	FirstLine string
	// HasYttCode is true if the text has a comment for Carvel's ytt.
	HasYttCode bool
}

// parse returns the documents of a chunk (the text between two "---"). total also counts those that were
// dropped for their kind. Damage from copy and paste, such as a Markdown code fence, gets its own error.
func (p parser) parse(c chunk, file string) (docs []Document, total int, err error) {
	docs, total, err = p.parseText(c, file)
	if cause := pasteError(c, file, err); cause != nil {
		docs, err = nil, cause
	}
	hasYttCode := manifest.HasYttCode(c.data)
	for i := range docs {
		docs[i].HasYttCode = hasYttCode
		docs[i].Template, docs[i].FirstLine = c.template, c.firstLine
	}
	var e *input.Error
	if errors.As(err, &e) {
		e.Template = c.template
	}
	return docs, total, err
}

// parseText chooses the fastest parser that can read a text. The full YAML parser is the fallback.
func (p parser) parseText(c chunk, file string) (docs []Document, total int, err error) {
	if err := checkUTF8(c, file); err != nil {
		return nil, 0, err
	}
	if err := docsize.CheckObjects(c.data); err != nil {
		return nil, 0, sizeError(err, c, file)
	}
	if looksLikeJSON(c.data) {
		return p.parseJSONOrFlowYAML(c, file)
	}
	if doc, ok := p.parsePlainYAML(c, 0); ok {
		return []Document{doc}, 1, nil
	}
	docs, err = p.parseYAML(c, file)
	return docs, len(docs), err
}

// parseJSONOrFlowYAML reads a text that begins with a bracket: {"kind": "List"}, or {kind: List}.
func (p parser) parseJSONOrFlowYAML(c chunk, file string) (docs []Document, total int, err error) {
	docs, total, jsonErr := p.parseJSON(c, file)
	isMeantAsJSON := jsonErr == nil || total > 0 || input.JSONName(file)
	if isMeantAsJSON {
		return docs, total, jsonErr
	}

	docs, yamlErr := p.parseYAML(c, file)
	if yamlErr == nil || input.YAMLName(file) {
		return docs, len(docs), yamlErr
	}
	return docs, len(docs), laterError(jsonErr, yamlErr)
}

// parsePlainYAML reads the simple style of nearly all manifests, many times faster than the YAML
// parser. The document begins at the given column of the first line.
func (p parser) parsePlainYAML(c chunk, column int) (doc Document, ok bool) {
	hasLinesCutOut := len(c.jumps) > 0 // Only the full parser's positions are corrected for that.
	if int64(len(c.data)) > p.limits.ParseBytes || hasLinesCutOut {
		return doc, false
	}
	scan := p.scan
	if scan == nil {
		scan = new(tree.Scanner)
	}
	line := c.line
	if c.rendered {
		line = 0 // The text is in no file, so its nodes get no positions.
	}
	options := tree.Options{
		Line:     line,
		Begin:    column,
		Depth:    p.limits.Depth / 2, // A deeper text goes to the full parser, which enforces the exact limit.
		Managers: trim.KeepsManagedFields,
		Excess:   p.unusedFields,
	}
	t, ok := scan.Scan(c.data, options)
	if !ok {
		t, ok = tree.ScanList(scan, c.data, options) // The root may be a list instead of a map.
	}
	if !ok {
		return doc, false
	}
	return Document{Value: model.ValueOf(t)}, true
}

// laterError returns the error at the later line, from the parser that understood more.
func laterError(a, b error) error {
	var x, y *input.Error
	if errors.As(a, &x) && errors.As(b, &y) && x.Line >= y.Line {
		return a
	}
	return b
}

// parseJSON reads consecutive JSON values. After an error, it still returns the values before it.
func (p parser) parseJSON(c chunk, file string) (out []Document, total int, err error) {
	reader := jsonscan.NewReader(c.data, jsonscan.Options{File: file, Line: c.line, Rendered: c.rendered, Depth: p.limits.Depth, Drop: p.drop})
	checkSize := sync.OnceValue(func() error { return docsize.Check(c.data) })
	for {
		itemsDroppedBefore := reader.DroppedItems()
		t, err := reader.Next() // This skips documents of unwanted kinds.
		earlierDocuments := len(out) + reader.Dropped()
		if errors.Is(err, io.EOF) {
			return out, earlierDocuments, nil
		}
		if err != nil {
			return out, earlierDocuments, input.PublicError(err)
		}
		v := model.ValueOf(t)
		if reader.MayRepeatKeys() {
			// Only toTree records repeated keys. It needs far more memory, so the size is checked first.
			if err := checkSize(); err != nil {
				return out, earlierDocuments, sizeError(err, c, file)
			}
			if v, err = p.toTree(v.Node(), file, tree.Preparer{}); err != nil {
				return out, earlierDocuments, err
			}
		}
		out = append(out, Document{Value: v, index: earlierDocuments, droppedItems: reader.DroppedItems() > itemsDroppedBefore})
	}
}

// parseYAML runs the full parser. If that fails, it retries with the braces of ${VARIABLES} hidden,
// since they are syntax inside a flow-style list or map.
func (p parser) parseYAML(c chunk, file string) ([]Document, error) {
	out, err := p.decode(c, file, nil)
	if err == nil || errors.Is(err, tree.ErrLimit) || !anyVariable.Match(c.data) {
		return out, err
	}
	hidden := c
	hidden.data = anyVariable.ReplaceAllFunc(c.data, func(v []byte) []byte { return []byte(hide.Replace(string(v))) })
	if out, err := p.decode(hidden, file, unhide); err == nil {
		return out, nil
	}
	return out, err
}

// hide and unhide swap YAML syntax for private-use characters, one for one, so that columns stay.
var (
	anyVariable = regexp.MustCompile(`\$\{[A-Za-z_][^}\n]*\}`)
	hide        = strings.NewReplacer("{", "\uF8A0", "}", "\uF8A1", ",", "\uF8A2", "[", "\uF8A3", "]", "\uF8A4")
	unhide      = strings.NewReplacer("\uF8A0", "{", "\uF8A1", "}", "\uF8A2", ",", "\uF8A3", "[", "\uF8A4", "]")
)

// decode runs the YAML parser. restore, if not nil, is applied to every string.
func (p parser) decode(c chunk, file string, restore *strings.Replacer) (out []Document, err error) {
	fail := func(problem error) error {
		return &input.Error{Position: model.Position{File: file, Line: c.line}, Problem: problem.Error(), Err: problem}
	}
	if limit := p.limits.ParseBytes; int64(len(c.data)) > limit {
		return nil, fail(tooLongToParseError(limit))
	}
	if err := docsize.Check(c.data); err != nil {
		return nil, sizeError(err, c, file)
	}
	defer func() {
		if recover() != nil {
			out, err = nil, fail(errors.New("internal error in the YAML parser, in "+panics.Origin()+"; this is a bug"))
		}
	}()
	lines := newLineMap(c)
	dec := yaml.NewDecoder(bytes.NewReader(c.data))
	for {
		var doc yaml.Node
		err := dec.Decode(&doc)
		if errors.Is(err, io.EOF) {
			return out, nil
		}
		if err != nil {
			return nil, yamlError(err, c, file)
		}
		if isEmptyDocument(&doc) {
			continue
		}
		prep := tree.Preparer{Position: lines.position, Restore: restore}
		noteFinalNewline(&prep, doc.Content[0], c.data)
		v, err := p.toTree(doc.Content[0], file, prep)
		if err != nil {
			return nil, err
		}
		out = append(out, Document{Value: v, index: len(out)})
	}
}

// toTree converts a parsed node to a tree without aliases, within the limits.
func (p parser) toTree(root *yaml.Node, file string, prep tree.Preparer) (model.Value, error) {
	prep.Bounds = p.limits.Bounds
	t, err := prep.Tree(root)
	var fault *tree.Fault
	if errors.As(err, &fault) {
		at := model.Position{File: file, Line: fault.Line, Column: fault.Column}
		return model.Value{}, &input.Error{Position: at, Problem: fault.Problem.Error(), Err: fault.Problem}
	}
	return model.ValueOf(t), nil
}

// isEmptyDocument reports whether a document has no content, or null.
func isEmptyDocument(doc *yaml.Node) bool {
	return len(doc.Content) == 0 || doc.Content[0].Kind == yaml.ScalarNode && doc.Content[0].ShortTag() == "!!null"
}
