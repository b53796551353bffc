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

// Text is a text with unknown parts.
type Text []piece

type pieceKind uint8

const (
	literal pieceKind = iota
	// hole is an unknown value. Its text is the stand-in.
	hole
	// opening and closing enclose the output of a branch.
	opening
	closing
)

type piece struct {
	kind     pieceKind
	text, id string
	causes   Causes
	invented bool
	// layout records how `indent` and `trim` change the real text of a hole or a branch.
	layout string
	// absent is true for a branch that the stand-ins do not take.
	absent bool
	// encoded, if set, is the map or list of which the hole is the YAML or JSON.
	encoded *encoded
}

type encoded struct {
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

// present reports for each piece whether it is in the text that the stand-ins give.
func (t Text) present() []bool {
	out, depth, absentFrom := make([]bool, len(t)), 0, 0
	for i, p := range t {
		if p.kind == opening {
			if depth++; p.absent && absentFrom == 0 {
				absentFrom = depth
			}
		}
		out[i] = absentFrom == 0
		if p.kind == closing {
			if depth == absentFrom {
				absentFrom = 0
			}
			depth--
		}
	}
	return out
}

func (t Text) summary() *unknown {
	var id, standIn, run strings.Builder
	u, present, depth := &unknown{typed: true, shape: scalarShape}, t.present(), 0
	for i, p := range t {
		switch p.kind {
		case literal:
			id.WriteString(p.text)
			run.WriteString(p.text)
			u.filled = u.filled || depth == 0 && strings.TrimSpace(p.text) != ""
		case opening:
			depth++
		case closing:
			depth--
		}
		if p.kind != literal {
			id.WriteString("\x00" + string(rune('0'+p.kind)) + p.id + p.layout)
		}
		causes := p.causes
		if p.kind == literal && (i == len(t)-1 || t[i+1].kind != literal) {
			causes.code = codeOfText(run.String())
			run.Reset()
		}
		if present[i] {
			standIn.WriteString(p.text)
			u.invented = u.invented || p.invented
		} else {
			causes.code = causes.code.unseen()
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
		if p.kind != literal {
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
	switch v := e.resolve(v).(type) {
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
		_, _ = e.each(v, func(side any) (any, error) { // printing does not fail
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
	} else if u.invented {
		text = ""
	}
	if e.known(e.resolve(v)) {
		return Text{{text: text}}
	}
	return Text{{kind: hole, text: text, id: u.id, causes: u.causes, invented: u.invented}}
}

func (e *Evaluator) textFunction(name string, args []any) (result any, handled bool, err error) {
	switch n := len(args); {
	case name == "include" && n == 2:
		result, err = e.includeAny(args[0], args[1])
	case name == "tpl" && n == 2:
		result, err = e.tpl(args[0], args[1])
	case n == 0 || e.known(args[n-1]):
		return nil, false, nil
	case (name == "toYaml" || name == "toJson") && n == 1:
		result, err = e.encode(name, args[0])
	case !uncertain(args[n-1]):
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
		if p.kind == hole {
			p.layout += "indent " + strconv.Itoa(width) + ";"
		}
		out = append(out, p)
	}
	return out.value()
}

// trim removes the white space around the text that the stand-ins give. What it removes from
// the real text depends on the holes and branches at the ends, so their layout records it.
func trim(t Text) Text {
	t = slices.Clone(t)
	if len(t) == 1 && t[0].kind == hole && t[0].layout == "" {
		t[0].text, t[0].id = strings.TrimSpace(t[0].text), hash("trim", t[0].id)
		return t
	}
	forward := make([]int, len(t))
	for i := range forward {
		forward[i] = i
	}
	backward := slices.Clone(forward)
	slices.Reverse(backward)
	trimEnd(t, forward, "left", strings.TrimLeftFunc)
	trimEnd(t, backward, "right", strings.TrimRightFunc)
	for i := range t {
		if t[i].kind == hole {
			t[i].id = hash("trim", t[i].id)
			t[i].layout += "within trim;"
		}
	}
	return t
}

// trimEnd trims the pieces in an order, up to the first one that has text for certain.
func trimEnd(t Text, order []int, side string, cut func(string, func(rune) bool) string) {
	present, trimming, depth := t.present(), true, 0
	var open []int
	removed := ""
	for _, i := range order {
		p := &t[i]
		switch p.kind {
		case opening:
			depth++
		case closing:
			depth--
		}
		if p.kind == hole || p.kind == opening {
			open = append(open, i)
		}
		if trimming && present[i] {
			kept := cut(p.text, unicode.IsSpace)
			if p.kind == literal && (len(open) > 0 || depth != 0) {
				removed += strconv.Itoa(len(open)) + strconv.Quote(strings.Replace(p.text, kept, "", 1))
			}
			p.text, trimming = kept, kept == ""
		}
		if p.kind == literal && depth == 0 && strings.TrimSpace(p.text) != "" {
			break
		}
	}
	for _, i := range open {
		t[i].layout += "trim " + side + removed + ";"
	}
}

// encode keeps the value beside its text, since charts pass maps between templates that way.
func (e *Evaluator) encode(name string, v any) (any, error) {
	result, err := e.opaqueFunction(name, []any{v})
	if err != nil {
		return nil, err
	}
	text := e.print(result)
	if len(text) != 1 {
		return result, nil
	}
	text[0].encoded = &encoded{value: e.clone(v, true, 0), format: name}
	if u, ok := v.(*unknown); ok && u.invented && u.standIn == nil {
		text[0].text = ""
	}
	m, isMap := asMap(v)
	if _, isChoice := v.(*choice); isChoice {
		_, isMap = asMap(e.summarize(v).standIn)
		m, _ = e.entries(v)
	}
	if isMap && m != nil && name == "toYaml" {
		text[0].encoded.leaves = e.leaves(m, nil)
	}
	return text, nil
}

// leaves lists the unknown parts of a value.
func (e *Evaluator) leaves(v any, path []string) (out []leaf) {
	e.visit(len(path))
	v, path = e.resolve(v), slices.Clip(path)
	m, _ := asMap(v)
	for _, key := range slices.Sorted(maps.Keys(m)) {
		if key == restKey {
			out = append(out, leaf{path, e.summarize(m[key])})
		} else if !isMissing(m[key]) {
			out = append(out, e.leaves(m[key], append(path, key))...)
		} else if rest := m[restKey]; rest != nil { // the further entries lack this one
			out = append(out, leaf{path, derive(e.summarize(rest), "without", key)})
		}
	}
	list, _ := v.([]any)
	for i, item := range list {
		out = append(out, e.leaves(item, append(path, fmt.Sprint(i)))...)
	}
	if uncertain(v) {
		out = append(out, leaf{path, e.summarize(v)})
	}
	return out
}

// decode returns the value that a text encodes. With the stand-ins, that must be what the real
// function gives: the way through YAML changes some values.
func (e *Evaluator) decode(name string, v any) (any, error) {
	decoded, err := e.opaqueFunction(name, []any{v})
	text, _ := v.(Text)
	text = slices.DeleteFunc(slices.Clone(text), func(p piece) bool { return p.kind == literal && strings.TrimSpace(p.text) == "" })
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
	value = e.clone(value, true, 0)
	if !reflect.DeepEqual(e.summarize(value).standIn, e.summarize(decoded).standIn) {
		return decoded, nil
	}
	return value, nil
}
