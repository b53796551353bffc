package partial

import (
	"fmt"
	"slices"
	"strings"
)

// Text is template output with unknown parts. It includes both sides of every branch on an unknown value.
// If .on and .secret are encrypted, `a{{ if .on }}{{ .secret }}{{ else }}b{{ end }}` gives:
//
//	literalPiece "a"
//	branchStart (.on), unknownPiece "hidden", branchEnd
//	branchStart (not .on), literalPiece "b", branchEnd
//
// So that the output can still be parsed, each unknown value has a stand-in: a concrete value that is
// rendered in its place. With the stand-ins true and "hidden", the first branch is taken, and the text
// renders as "ahidden".
type Text []piece

type pieceKind uint8

const (
	literalPiece pieceKind = iota
	// unknownPiece is an unknown value. Its text is the stand-in.
	unknownPiece
	// branchStart and branchEnd enclose the output of a branch.
	branchStart
	branchEnd
)

// piece is one part of a Text.
type piece struct {
	text string
	// id is a digest of how the unknown value, or the branch's condition, is computed.
	id string
	// causes says why it is unknown, for example because an input is encrypted.
	causes Causes
	// standInIsFiller is true if text is arbitrary, and false if it is what the value probably is.
	standInIsFiller bool
	kind            pieceKind
	// notTaken is true for a branch that the stand-ins do not take.
	notTaken bool
	// layout records how `indent` and `trim` change the real text of an unknown value or a branch.
	layout string
	// encoded, if set, is the map or list whose YAML or JSON the piece is.
	encoded *encodedValue
}

// noValue is how text/template prints nil. Helm removes it from the output.
const noValue = "<no value>"

// takenPieces reports for each piece whether it lies only in branches that the stand-ins take.
func (t Text) takenPieces() []bool {
	out := make([]bool, len(t))
	depth := 0
	untakenDepth := 0 // the depth of the outermost open branch that is not taken, or 0
	for i, p := range t {
		if p.kind == branchStart {
			depth++
			if p.notTaken && untakenDepth == 0 {
				untakenDepth = depth
			}
		}
		out[i] = untakenDepth == 0
		if p.kind == branchEnd {
			if depth == untakenDepth {
				untakenDepth = 0
			}
			depth--
		}
	}
	return out
}

// summary describes the whole text as one unknown value, for a function that takes it as an argument.
func (t Text) summary() *unknown {
	u := &unknown{id: t.digest(), typeKnown: true, nonEmpty: t.hasUnconditionalText(), shape: scalarShape}
	var standIn, literalRun strings.Builder
	isTaken := t.takenPieces()
	for i, p := range t {
		causes := p.causes
		// If the text is later passed to `tpl`, any {{ actions }} in it run, so the result must record them.
		// An action may span adjacent literals, which are therefore joined first.
		if p.kind == literalPiece {
			literalRun.WriteString(p.text)
			if i == len(t)-1 || t[i+1].kind != literalPiece { // The run of literal pieces ends.
				causes.tplActions = actionsInText(literalRun.String())
				literalRun.Reset()
			}
		}
		if isTaken[i] {
			standIn.WriteString(p.text)
			u.standInIsFiller = u.standInIsFiller || p.standInIsFiller
		} else {
			// The real text may have this piece's actions, although the stand-in lacks them.
			causes.tplActions = causes.tplActions.possiblyOutsideStandIn()
		}
		u.causes = u.causes.With(causes)
	}
	u.standIn = standIn.String()
	return u
}

// digest covers all pieces, whether they are taken or not.
func (t Text) digest() string {
	var all strings.Builder
	all.Grow(t.size() + 2*len(t))
	for _, p := range t {
		if p.kind == literalPiece {
			all.WriteString(p.text)
		} else {
			all.Write([]byte{0, '0' + byte(p.kind)})
			all.WriteString(p.id)
			all.WriteString(p.layout)
		}
	}
	return hash("text", all.String())
}

// hasUnconditionalText reports whether there is more than white space in the literals outside all branches.
func (t Text) hasUnconditionalText() bool {
	depth := 0
	for _, p := range t {
		depth += p.kind.depthChange()
		if p.kind == literalPiece && depth == 0 && !isBlank(p.text) {
			return true
		}
	}
	return false
}

func (k pieceKind) depthChange() int {
	switch k {
	case branchStart:
		return 1
	case branchEnd:
		return -1
	case literalPiece, unknownPiece:
	}
	return 0
}

// value returns a string if nothing in the text is unknown.
func (t Text) value() any {
	for i := range t {
		if t[i].kind != literalPiece {
			return t
		}
	}
	var out strings.Builder
	out.Grow(t.size())
	for i := range t {
		out.WriteString(t[i].text)
	}
	return out.String()
}

// size is the length of the texts, ids and layouts of all pieces.
func (t Text) size() (size int) {
	for i := range t {
		size += len(t[i].text) + len(t[i].id) + len(t[i].layout)
	}
	return size
}

// newBuffer returns an empty output for a branch or a call.
func (e *Evaluator) newBuffer() Text {
	last := len(e.spareBuffers) - 1
	if last < 0 {
		return nil
	}
	buffer := e.spareBuffers[last]
	e.spareBuffers = e.spareBuffers[:last]
	return buffer
}

// releaseBuffer gives back an output whose pieces have been copied or dropped.
func (e *Evaluator) releaseBuffer(buffer Text) {
	const maxSpare, maxPieces = 64, 8192
	if len(e.spareBuffers) < maxSpare && cap(buffer) <= maxPieces {
		e.spareBuffers = append(e.spareBuffers, buffer[:0])
	}
}

// takeValue turns an output into a template value, and releases its buffer.
func (e *Evaluator) takeValue(buffer Text) any {
	defer e.releaseBuffer(buffer)
	if known, ok := buffer.value().(string); ok {
		return known
	}
	return slices.Clone(buffer)
}

func (e *Evaluator) emitLiteral(text string) {
	if text != "" {
		e.budget.Write(len(text) + 1)
		e.output = append(e.output, piece{text: text})
	}
}

func (e *Evaluator) emit(v any) {
	if known, ok := v.(string); ok {
		e.emitLiteral(known)
		return
	}
	text := e.print(v)
	for _, p := range text {
		e.budget.Write(len(p.text) + 1)
	}
	e.output = append(e.output, text...)
}

// print is what an action writes for a value.
func (e *Evaluator) print(v any) Text {
	switch v := e.narrowToBranch(v).(type) {
	case string:
		if v == "" {
			return nil
		}
		return Text{{text: v}}
	case Text:
		return v
	case *choice:
		return e.printAlternatives(v)
	}
	u := e.summarize(v)
	text := noValue
	if u.standIn != nil {
		text = fmt.Sprint(e.budget.Encode(u.standIn)) // Encode only charges for the value's size.
	} else if u.standInIsFiller {
		text = ""
	}
	if e.isFullyKnown(e.narrowToBranch(v)) {
		return Text{{text: text}}
	}
	return Text{{kind: unknownPiece, text: text, id: u.id, causes: u.causes, standInIsFiller: u.standInIsFiller}}
}

// printAlternatives prints a value that an unknown condition selects, with a branch for each alternative.
// Branches are written to e.output, so it is set aside meanwhile.
func (e *Evaluator) printAlternatives(c *choice) Text {
	outer := e.output
	e.output = e.newBuffer()
	_, _ = e.evalEachAlternative(c, func(side any) (any, error) { // printing does not fail
		e.emit(side)
		return nil, nil
	})
	printed := slices.Clone(e.output)
	e.releaseBuffer(e.output)
	e.output = outer
	return printed
}
