package partial

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"unicode"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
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
	// absent is true for a branch that the stand-ins do not take.
	absent bool
	// encoded, if set, is the map or list of which the hole is the YAML or JSON.
	encoded *encoded
}

type encoded struct {
	value any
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
	var id, standIn strings.Builder
	u, present, depth := &unknown{typed: true}, t.present(), 0
	for i, p := range t {
		switch p.kind {
		case literal:
			id.WriteString(p.text)
			u.filled = u.filled || depth == 0 && p.text != ""
		case opening:
			depth++
		case closing:
			depth--
		}
		if p.kind != literal {
			id.WriteString("\x00" + string(rune('0'+p.kind)) + p.id)
		}
		if u.causes = u.causes.With(p.causes); present[i] {
			standIn.WriteString(p.text)
			u.invented = u.invented || p.invented
		}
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
		out = append(out, p)
	}
	return out.value()
}

// trim removes the white space around a text, and around each branch at its ends.
func trim(t Text) Text {
	t = slices.Clone(t)
	present := t.present()
	for i := 0; i < len(t); i++ {
		if present[i] {
			if t[i].text = strings.TrimLeftFunc(t[i].text, unicode.IsSpace); t[i].text != "" {
				break
			}
		}
	}
	for i := len(t) - 1; i >= 0; i-- {
		if present[i] {
			if t[i].text = strings.TrimRightFunc(t[i].text, unicode.IsSpace); t[i].text != "" {
				break
			}
		}
	}
	for i := range t {
		if t[i].kind == hole {
			t[i].id = hash("trim", t[i].id)
		}
	}
	return t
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
	text[0].encoded = &encoded{value: e.clone(v, true, 0)}
	if u, ok := v.(*unknown); ok && u.invented && u.standIn == nil {
		text[0].text = ""
	}
	m, isMap := asMap(v)
	if _, isChoice := v.(*choice); isChoice {
		_, isMap = asMap(e.summarize(v).standIn)
		m, _ = e.entries(v)
	}
	if isMap && name == "toYaml" {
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

func (e *Evaluator) decode(name string, v any) (any, error) {
	text, _ := v.(Text)
	text = slices.DeleteFunc(slices.Clone(text), func(p piece) bool { return p.kind == literal && strings.TrimSpace(p.text) == "" })
	if len(text) == 1 && text[0].encoded != nil {
		value := text[0].encoded.value
		_, isMap := asMap(value)
		_, isList := value.([]any)
		if wantsList := strings.HasSuffix(name, "Array"); isList && wantsList || isMap && !wantsList {
			return e.clone(value, true, 0), nil
		}
	}
	return e.opaqueFunction(name, []any{v})
}

// capture returns the output of a template.
func (e *Evaluator) capture(d definition, dot any) (Text, error) {
	output := e.output
	e.output = nil
	err := e.run(d, dot)
	output, e.output = e.output, output
	return output, err
}

// maxRecursion ends a recursion that only an unknown value would end.
const maxRecursion = 3

func (e *Evaluator) include(name string, dot any) (any, error) {
	d, ok := e.templates[name]
	if !ok {
		return nil, e.errorf("no template %q is defined", name)
	}
	if e.calls[name] >= maxRecursion && e.unlikely(anySource) {
		return e.anyOutput(name, dot), nil
	}
	e.calls[name]++
	text, err := e.capture(d, dot)
	e.calls[name]--
	return text.value(), err
}

// anyOutput stands for the output of templates that are not evaluated.
func (e *Evaluator) anyOutput(args ...any) *unknown {
	u := derive(e.summarize(args), "any output", e.sources)
	u.invented = true
	return u
}

// includeAny calls a template whose name may be unknown.
func (e *Evaluator) includeAny(name, dot any) (any, error) {
	switch name := e.resolve(name).(type) {
	case string:
		return e.include(name, dot)
	case *choice:
		return e.each(name, func(side any) (any, error) { return e.includeAny(side, dot) })
	}
	return e.unknownCode(e.summarize(name), func(standIn string) (any, error) { return e.include(standIn, dot) }, func(u *unknown) any {
		if u.causes.Has(Encrypted | Lookup) {
			return e.anyOutput(u, dot)
		}
		return derive(u, "include")
	})
}

// unknownCode runs the stand-in of a template's name or text. Other is the output if the
// real one differs.
func (e *Evaluator) unknownCode(u *unknown, run func(string) (any, error), other func(*unknown) any) (any, error) {
	standIn, isText := u.standIn.(string)
	if !isText || u.invented {
		return other(u), nil
	}
	return e.fork(ask(u, "as assumed", true), func() (any, error) { return run(standIn) }, func() (any, error) { return other(u), nil })
}

// tpl takes a hidden text for one without actions, apart from those of its stand-in.
func (e *Evaluator) tpl(source, dot any) (any, error) {
	switch source := e.resolve(source).(type) {
	case string:
		return e.tplString(source, dot)
	case *choice:
		return e.each(source, func(side any) (any, error) { return e.tpl(side, dot) })
	case Text:
		return e.tplText(source, dot)
	case *unknown:
		if standIn, _ := source.standIn.(string); !strings.Contains(standIn, "{{") {
			return source, nil
		}
		return e.unknownCode(e.edited(source), func(standIn string) (any, error) { return e.tplString(standIn, dot) }, func(u *unknown) any { return derive(u, "tpl") })
	}
	return nil, e.errorf("wrong type for value; expected string; got %T", source)
}

func (e *Evaluator) tplText(source Text, dot any) (any, error) {
	if !slices.ContainsFunc(source, func(p piece) bool { return strings.Contains(p.text, "{{") }) {
		return source, nil
	}
	// Only the stand-in is run, so actions in the other branches may read anything.
	present, skipsActions := source.present(), false
	for i, p := range source {
		skipsActions = skipsActions || !present[i] && strings.Contains(p.text, "{{")
	}
	u := *source.summary()
	u.invented = false
	return e.unknownCode(&u, func(standIn string) (any, error) { return e.tplString(standIn, dot) }, func(u *unknown) any {
		if skipsActions {
			return e.anyOutput(u, dot)
		}
		return derive(u, "tpl")
	})
}

func (e *Evaluator) tplString(source string, dot any) (any, error) {
	if !strings.Contains(source, "{{") {
		return strings.ReplaceAll(source, noValue, ""), nil
	}
	e.budget.Allocate(len(source) + 1024*strings.Count(source, "{{"))
	if strings.Count(source, "{{") > sandbox.MaxActions {
		e.budget.Exceed("tpl: the template has more than %d actions", sandbox.MaxActions)
	}
	f, err := Parse("", source)
	if err != nil {
		return nil, e.errorf("cannot parse template")
	}
	if len(f.defines) > 0 {
		templates := e.templates
		defer func() { e.templates = templates }()
		e.templates = maps.Clone(templates)
		e.addDefinitions(f)
	}
	text, err := e.capture(definition{f, f.main}, dot)
	for i := range text {
		text[i].text = strings.ReplaceAll(text[i].text, noValue, "")
	}
	return text.value(), err
}
