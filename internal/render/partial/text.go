package partial

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// Text is template output with unknown parts. Each unknown value has a stand-in, a concrete value used
// in its place. The Text includes both sides of every branch on such a value.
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

// piece is one part of a Text. id is a digest of how an unknown value or branch condition is computed,
// and arbitraryStandIn is true if text is mere filler and not a probable value.
type piece struct {
	kind             pieceKind
	text, id         string
	causes           Causes
	arbitraryStandIn bool
	// layout records how `indent` and `trim` change the real text of an unknown value or a branch.
	layout string
	// notTaken is true for a branch that the stand-ins do not take.
	notTaken bool
	// encoded, if set, is the map or list whose YAML or JSON the piece is.
	encoded *encodedValue
}

type encodedValue struct {
	value any
	// format is the function that wrote it.
	format string
	// leaves are its unknown parts. They are nil unless it is a map in YAML.
	leaves []leaf
}

type leaf struct {
	path []string
	*unknown
}

// noValue is how text/template prints nil. Helm removes it from the output.
const noValue = "<no value>"

// takenPieces reports for each piece whether it lies only in branches that the stand-ins take.
func (t Text) takenPieces() []bool {
	out, depth, untakenDepth := make([]bool, len(t)), 0, 0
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

// summary describes the whole text as one unknown value.
func (t Text) summary() *unknown {
	var id, standIn, literalRun strings.Builder
	u := &unknown{typeKnown: true, shape: scalarShape}
	isTaken := t.takenPieces()
	depth := 0
	for i, p := range t {
		switch p.kind {
		case literalPiece:
			id.WriteString(p.text)
			literalRun.WriteString(p.text)
			u.nonEmpty = u.nonEmpty || depth == 0 && strings.TrimSpace(p.text) != ""
		case branchStart:
			depth++
		case branchEnd:
			depth--
		}
		if p.kind != literalPiece {
			id.WriteString("\x00" + string(rune('0'+p.kind)) + p.id + p.layout)
		}
		causes := p.causes
		if p.kind == literalPiece && (i == len(t)-1 || t[i+1].kind != literalPiece) {
			causes.actions = actionsInText(literalRun.String())
			literalRun.Reset()
		}
		if isTaken[i] {
			standIn.WriteString(p.text)
			u.arbitraryStandIn = u.arbitraryStandIn || p.arbitraryStandIn
		} else {
			causes.actions = causes.actions.derived()
		}
		u.causes = u.causes.With(causes)
	}
	u.id, u.standIn = hash("text", id.String()), standIn.String()
	return u
}

// value returns a string if nothing in the text is unknown.
func (t Text) value() any {
	var out strings.Builder
	for _, p := range t {
		if p.kind != literalPiece {
			return t
		}
		out.WriteString(p.text)
	}
	return out.String()
}

func (e *Evaluator) emit(v any) {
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
		output := e.output
		e.output = nil
		_, _ = e.evalEachSide(v, func(side any) (any, error) { // printing does not fail
			e.emit(side)
			return nil, nil
		})
		output, e.output = e.output, output
		return output
	}
	u := e.summarize(v)
	text := noValue
	if u.standIn != nil {
		text = fmt.Sprint(e.budget.Encode(u.standIn))
	} else if u.arbitraryStandIn {
		text = ""
	}
	if e.isFullyKnown(e.narrowToBranch(v)) {
		return Text{{text: text}}
	}
	return Text{{kind: unknownPiece, text: text, id: u.id, causes: u.causes, arbitraryStandIn: u.arbitraryStandIn}}
}

// textFunction models `include`, `tpl`, and the functions that keep the known parts of a Text known.
func (e *Evaluator) textFunction(name string, args []any) (result any, handled bool, err error) {
	switch n := len(args); {
	case name == "include" && n == 2:
		result, err = e.includeAny(args[0], args[1])
	case name == "tpl" && n == 2:
		result, err = e.tpl(args[0], args[1])
	case n == 0 || e.isFullyKnown(args[n-1]):
		return nil, false, nil
	case (name == "toYaml" || name == "toJson") && n == 1:
		result, err = e.encode(name, args[0])
	case !isSymbolic(args[n-1]):
		return nil, false, nil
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

func (e *Evaluator) indent(t Text, width int, newline bool) any {
	e.budget.CheckSize(float64(width))
	pad := strings.Repeat(" ", width)
	out := append(make(Text, 0, len(t)+1), piece{text: pad})
	if newline {
		out[0].text = "\n" + pad
	}
	for _, p := range t {
		e.budget.Allocate(len(p.text) + width*strings.Count(p.text, "\n"))
		p.text = strings.ReplaceAll(p.text, "\n", "\n"+pad)
		if p.kind == unknownPiece {
			p.layout += "indent " + strconv.Itoa(width) + ";"
		}
		out = append(out, p)
	}
	return out.value()
}

// trim models `trim` on the text that the stand-ins give. What it removes from the real text depends on
// the unknown values and branches at the ends, so it is noted in their layout, which enters the digest.
func trim(t Text) Text {
	t = slices.Clone(t)
	if len(t) == 1 && t[0].kind == unknownPiece && t[0].layout == "" {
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
	isTaken, trimming, depth := t.takenPieces(), true, 0
	var uncertainPieces []int
	removed := ""
	for _, i := range order {
		p := &t[i]
		switch p.kind {
		case branchStart:
			depth++
		case branchEnd:
			depth--
		}
		if p.kind == unknownPiece || p.kind == branchStart {
			uncertainPieces = append(uncertainPieces, i)
		}
		if trimming && isTaken[i] {
			kept := cut(p.text, unicode.IsSpace)
			if p.kind == literalPiece && (len(uncertainPieces) > 0 || depth != 0) {
				removed += strconv.Itoa(len(uncertainPieces)) + strconv.Quote(strings.Replace(p.text, kept, "", 1))
			}
			p.text = kept
			trimming = kept == ""
		}
		if p.kind == literalPiece && depth == 0 && strings.TrimSpace(p.text) != "" {
			break
		}
	}
	for _, i := range uncertainPieces {
		t[i].layout += "trim " + side + removed + ";"
	}
}

// encode evaluates toYaml or toJson. It keeps the value beside its text for decode, since charts pass
// maps between templates that way.
func (e *Evaluator) encode(name string, v any) (any, error) {
	result, err := e.applyByClass(name, []any{v})
	if err != nil {
		return nil, err
	}
	text := e.print(result)
	if len(text) != 1 {
		return result, nil
	}
	text[0].encoded = &encodedValue{value: e.copyAsJSON(v), format: name}
	if u, ok := v.(*unknown); ok && u.arbitraryStandIn && u.standIn == nil {
		text[0].text = ""
	}
	m, isMap := asMap(v)
	if _, isChoice := v.(*choice); isChoice {
		_, isMap = asMap(e.summarize(v).standIn)
		m, _ = e.asReadableMap(v)
	}
	if isMap && m != nil && name == "toYaml" {
		text[0].encoded.leaves = e.unknownLeaves(m, nil)
	}
	return text, nil
}

// unknownLeaves lists the unknown values within maps and lists, each with its path.
func (e *Evaluator) unknownLeaves(v any, path []string) (out []leaf) {
	e.chargeVisit(len(path))
	v, path = e.narrowToBranch(v), slices.Clip(path)
	m, _ := asMap(v)
	for _, key := range slices.Sorted(maps.Keys(m)) {
		if key == unknownEntriesKey {
			out = append(out, leaf{path, e.summarize(m[key])})
		} else if !isMissing(m[key]) {
			out = append(out, e.unknownLeaves(m[key], append(path, key))...)
		} else if rest := m[unknownEntriesKey]; rest != nil { // the key is removed from the unknown entries
			out = append(out, leaf{path, derive(e.summarize(rest), "without", key)})
		}
	}
	list, _ := v.([]any)
	for i, item := range list {
		out = append(out, e.unknownLeaves(item, append(path, fmt.Sprint(i)))...)
	}
	if isSymbolic(v) {
		out = append(out, leaf{path, e.summarize(v)})
	}
	return out
}

// decode evaluates fromYaml and its relatives. For a text from encode it returns the original value,
// unless the round trip changes its stand-in.
func (e *Evaluator) decode(name string, v any) (any, error) {
	decoded, err := e.applyByClass(name, []any{v})
	text, _ := v.(Text)
	text = slices.DeleteFunc(slices.Clone(text), func(p piece) bool { return p.kind == literalPiece && strings.TrimSpace(p.text) == "" })
	if err != nil || len(text) != 1 || text[0].encoded == nil {
		return decoded, err
	}
	value := text[0].encoded.value
	_, isMap := asMap(value)
	_, isList := value.([]any)
	readable := text[0].encoded.format == "toJson" || strings.HasPrefix(name, "fromYaml")
	if !readable || !isMap && !isList {
		return decoded, nil
	}
	value = e.copyAsJSON(value)
	if !reflect.DeepEqual(e.summarize(value).standIn, e.summarize(decoded).standIn) {
		return decoded, nil
	}
	return value, nil
}
