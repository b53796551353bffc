package partial

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// textFunction models `include`, `tpl`, and the functions that charts apply to their output. In
// `include "labels" . | nindent 4`, one unknown label must not make the others unknown, so these work on
// the pieces of a Text: literals, unknown values, and the starts and ends of branches on such values.
// handled is false for any other call.
//
// The real text of an unknown piece cannot be compared between revisions. Instead, its id is a digest of how
// the value is computed, and its layout lists the indenting and trimming that was applied to it.
func (e *Evaluator) textFunction(name string, args []any) (result any, handled bool, err error) {
	switch n := len(args); {
	case name == "include" && n == 2:
		result, err = e.includeAny(args[0], args[1])
	case name == "tpl" && n == 2:
		result, err = e.tpl(args[0], args[1])
	case n == 0 || e.isFullyKnown(args[n-1]):
		return nil, false, nil // The piped value is known, so the real function can run.
	case (name == "toYaml" || name == "toJson") && n == 1:
		result, err = e.encode(name, args[0])
	case !isSymbolic(args[n-1]):
		return nil, false, nil // It is a map or list with unknown entries, and the functions below take text.
	case slices.Contains([]string{"fromYaml", "fromYamlArray", "fromJson", "fromJsonArray"}, name) && n == 1:
		result, err = e.decode(name, args[0])
	case name == "toString" && reflect.TypeOf(args[0]) == reflect.TypeFor[Text]():
		result = args[0]
	case name == "trim" && n == 1:
		result = trim(e.print(args[0])).value()
	case (name == "indent" || name == "nindent") && n == 2:
		width, ok := args[0].(int)
		if !ok || width < 0 {
			return nil, false, nil
		}
		result = e.indent(e.print(args[1]), width, name == "nindent")
	default:
		return nil, false, nil
	}
	return result, true, err
}

// indent models `indent` and `nindent`.
func (e *Evaluator) indent(t Text, width int, newline bool) any {
	e.budget.CheckSize(float64(width))
	pad := strings.Repeat(" ", width)
	out := append(make(Text, 0, len(t)+1), piece{text: pad})
	if newline {
		out[0].text = "\n" + pad
	}
	lineBreak, layout := "\n"+pad, "indent "+strconv.Itoa(width)+";"
	for _, p := range t {
		if p.text != "" {
			e.budget.Allocate(len(p.text) + width*strings.Count(p.text, "\n"))
			p.text = strings.ReplaceAll(p.text, "\n", lineBreak)
		}
		if p.kind == unknownPiece {
			p.layout += layout
		}
		out = append(out, p)
	}
	return out.value()
}

// trim models `trim`. It trims the text that is rendered, but the real text may lose less or more:
//
//	{{ if .unknown }}a{{ end }} b
//
// The space is trimmed only if the branch is not taken. So the removed white space is noted in the layout
// of the unknown values and branches at that end, where an edit of it still changes the digest.
func trim(t Text) Text {
	t = slices.Clone(t)
	isBareUnknown := len(t) == 1 && t[0].kind == unknownPiece && t[0].layout == ""
	if isBareUnknown { // `.secret | trim` is just another unknown value
		t[0].text, t[0].id = strings.TrimSpace(t[0].text), hash("trim", t[0].id)
		return t
	}
	forward := make([]int, len(t))
	for i := range forward {
		forward[i] = i
	}
	backward := slices.Clone(forward)
	slices.Reverse(backward)
	trimOneSide(t, forward, "left", strings.TrimLeftFunc)
	trimOneSide(t, backward, "right", strings.TrimRightFunc)
	for i := range t {
		if t[i].kind == unknownPiece {
			t[i].id = hash("trim", t[i].id)
			t[i].layout += "within trim;"
		}
	}
	return t
}

// trimOneSide trims the pieces in the given order, up to the first one that certainly has text.
func trimOneSide(t Text, order []int, side string, cut func(string, func(rune) bool) string) {
	isRendered := t.takenPieces() // false within a branch that is not taken
	trimming := true              // until rendered text is reached
	depth := 0                    // not 0 within a branch, in either direction
	var uncertainPieces []int     // the indexes of the unknown values and branches so far
	removed := ""                 // the white space that the real text may keep, each with its place
	for _, i := range order {
		p := &t[i]
		depth += p.kind.depthChange()
		if p.kind == unknownPiece || p.kind == branchStart {
			uncertainPieces = append(uncertainPieces, i)
		}
		if trimming && isRendered[i] {
			kept := cut(p.text, unicode.IsSpace)
			realTextMayKeepIt := len(uncertainPieces) > 0 || depth != 0
			if p.kind == literalPiece && realTextMayKeepIt {
				place, whiteSpace := len(uncertainPieces), strings.Replace(p.text, kept, "", 1)
				removed += strconv.Itoa(place) + strconv.Quote(whiteSpace)
			}
			p.text = kept
			trimming = kept == ""
		}
		if p.kind == literalPiece && depth == 0 && !isBlank(p.text) { // It certainly has text.
			break
		}
	}
	for _, i := range uncertainPieces {
		t[i].layout += "trim " + side + removed + ";"
	}
}
