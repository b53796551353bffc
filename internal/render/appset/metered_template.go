package appset

import (
	"math"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"text/template"
	"text/template/parse"
)

// parseMetered parses a Go template whose loops, calls and output draw on the budget of time and memory.
// It may come from an untrusted pull request, and have `{{range 99999999999}}{{end}}`.
func (b *budget) parseMetered(text string) (*template.Template, error) {
	metered := template.FuncMap{outputFunction: func(value any) (any, error) { return value, b.chargeValue(value) }}
	for name, function := range functions() {
		if strings.Contains(text, name) {
			metered[name] = b.meter(name, reflect.ValueOf(function))
		}
	}
	t, err := template.New("value").Funcs(metered).Parse(text)
	if err != nil {
		return nil, err
	}
	for _, defined := range t.Templates() {
		instrument(defined.Root)
	}
	return t, nil
}

const outputFunction = "output"

type meteredWriter struct {
	budget *budget
	text   strings.Builder
}

func (w *meteredWriter) Write(p []byte) (int, error) {
	if w.text.Len()+len(p) > maxValueBytes {
		return 0, errTooLarge
	}
	if err := w.budget.charge(nodeCost + len(p)); err != nil {
		return 0, err
	}
	return w.text.Write(p)
}

// instrument starts every block with an empty text. Writing that to a meteredWriter can fail, which is the
// only way to stop a loop without output. It also turns {{X}} into {{X | output}}, which measures X first.
func instrument(blocks ...*parse.ListNode) {
	for _, block := range blocks {
		if block == nil {
			continue
		}
		for _, node := range block.Nodes {
			switch n := node.(type) {
			case *parse.IfNode:
				instrument(n.List, n.ElseList)
			case *parse.RangeNode:
				instrument(n.List, n.ElseList)
			case *parse.WithNode:
				instrument(n.List, n.ElseList)
			case *parse.ActionNode:
				if len(n.Pipe.Decl) == 0 {
					n.Pipe.Cmds = append(n.Pipe.Cmds, &parse.CommandNode{NodeType: parse.NodeCommand, Args: []parse.Node{parse.NewIdentifier(outputFunction)}})
				}
			}
		}
		block.Nodes = append([]parse.Node{&parse.TextNode{NodeType: parse.NodeText}}, block.Nodes...)
	}
}

// meter wraps a template function. text/template turns its panics into errors.
func (b *budget) meter(name string, function reflect.Value) any {
	call := function.Call
	if function.Type().IsVariadic() {
		call = function.CallSlice
	}
	return reflect.MakeFunc(function.Type(), func(args []reflect.Value) []reflect.Value {
		size := 0
		for _, arg := range args {
			size = sizeOf(arg, size, 0)
		}
		if size > maxValueBytes || estimateGrowth(name, args) > maxValueBytes {
			panic(errTooLarge)
		}
		if err := b.chargeRead(size); err != nil {
			panic(err)
		}
		results := call(args)
		if err := b.chargeValue(results[0].Interface()); err != nil {
			panic(err)
		}
		return results
	}).Interface()
}

// estimateGrowth estimates the bytes or steps of a Sprig call that can far exceed the size of its
// arguments, such as `repeat 1000000 "x"`, so that it is refused before it runs. It is 0 for other calls.
func estimateGrowth(name string, args []reflect.Value) float64 {
	number := func(v reflect.Value) float64 { return math.Abs(float64(v.Int())) }
	length := func(i int) float64 { return float64(args[i].Len()) }
	nodes := func(i int) float64 { return float64(sizeOf(args[i], 0, 0) / nodeCost) }
	total := 0.0
	switch name {
	case "repeat": // COUNT TEXT
		return number(args[0]) * length(1)
	case "indent", "nindent": // WIDTH TEXT
		return number(args[0]) * float64(1+strings.Count(args[1].String(), "\n"))
	case "until", "untilStep":
		for _, arg := range args {
			total += nodeCost * number(arg)
		}
	case "seq":
		for _, arg := range args[0].Seq2() {
			total += nodeCost * number(arg)
		}
	case "replace": // OLD NEW TEXT
		return length(1) * float64(strings.Count(args[2].String(), args[0].String()))
	case "wrapWith", "regexReplaceAll", "mustRegexReplaceAll", "regexReplaceAllLiteral", "mustRegexReplaceAllLiteral":
		return length(1) * length(2) // one text may be inserted at every position of the other
	case "join": // SEPARATOR LIST
		return length(0) * nodes(1)
	case "uniq", "mustUniq": // compares every pair of items
		return nodes(0) * nodes(0)
	case "printf":
		return estimatePrintf(args[0].String(), nodeCost*nodes(1))
	}
	return total
}

var formatVerb = regexp.MustCompile(`%[^a-zA-Z%]*`)

// estimatePrintf assumes that every verb prints all arguments, and pads each value in them to its width.
func estimatePrintf(format string, argumentBytes float64) (total float64) {
	for _, verb := range formatVerb.FindAllString(format, -1) {
		// fmt accepts widths up to a million from an argument.
		width := 1e6 * float64(strings.Count(verb, "*"))
		for digits := range strings.FieldsFuncSeq(verb, func(r rune) bool { return r < '0' || r > '9' }) {
			n, _ := strconv.ParseFloat(digits, 64)
			width += n
		}
		total += argumentBytes * (1 + width/nodeCost)
	}
	return total
}
