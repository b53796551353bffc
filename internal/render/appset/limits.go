package appset

import (
	"fmt"
	"math"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"text/template"
	"text/template/parse"
	"time"

	yamlv3 "go.yaml.in/yaml/v3"
	"sigs.k8s.io/yaml"
)

// The limits of one ApplicationSet.
const (
	maxApplications = 20000
	maxBytes        = 128 << 20
	maxValueBytes   = 8 << 20
	maxDepth        = 100
	maxTime         = 8 * time.Second
	// nodeCost is the number of bytes charged for any value and any loop iteration.
	nodeCost = 32
)

var (
	errTooMany  = fmt.Errorf("generates more than %d Applications; split the ApplicationSet", maxApplications)
	errBudget   = fmt.Errorf("exceeds the limit of %d MiB or %s; look for a runaway loop or split the ApplicationSet", maxBytes>>20, maxTime)
	errTooLarge = fmt.Errorf("a value exceeds the limit of %d MiB or %d levels", maxValueBytes>>20, maxDepth)
)

// budget limits the memory and time for one ApplicationSet, since it may come from an untrusted pull
// request.
type budget struct {
	spent    int
	deadline time.Time
}

func newBudget() *budget { return &budget{deadline: time.Now().Add(maxTime)} }

func (b *budget) charge(bytes int) error {
	b.spent += bytes
	if b.spent > maxBytes || time.Now().After(b.deadline) {
		return errBudget
	}
	return nil
}

func (b *budget) chargeValue(value any) error {
	size := sizeOf(reflect.ValueOf(value), 0, 0)
	if size > maxValueBytes {
		return errTooLarge
	}
	return b.charge(size)
}

// sizeOf adds the estimated bytes of v to total. It stops at maxValueBytes or maxDepth, so cycles end too.
func sizeOf(v reflect.Value, total, depth int) int {
	if depth > maxDepth {
		return maxValueBytes + 1
	}
	switch v.Kind() {
	case reflect.Interface:
		return sizeOf(v.Elem(), total, depth)
	case reflect.String:
		total += v.Len()
	case reflect.Slice:
		for i := 0; i < v.Len() && total <= maxValueBytes; i++ {
			total = sizeOf(v.Index(i), total, depth+1)
		}
	case reflect.Map:
		for entry := v.MapRange(); total <= maxValueBytes && entry.Next(); {
			total = sizeOf(entry.Value(), total+len(entry.Key().String()), depth+1)
		}
	}
	return total + nodeCost
}

// parseYAML measures a document with its aliases expanded before it decodes it.
func (b *budget) parseYAML(data []byte, into any) error {
	if len(data) > maxValueBytes {
		return errTooLarge
	}
	var document yamlv3.Node
	if err := yamlv3.Unmarshal(data, &document); err != nil {
		return err
	}
	size := yamlSize(&document, 0, 0)
	if size > maxValueBytes {
		return errTooLarge
	}
	if err := b.charge(size); err != nil {
		return err
	}
	return yaml.Unmarshal(data, into)
}

func yamlSize(n *yamlv3.Node, total, depth int) int {
	if depth > maxDepth || total > maxValueBytes {
		return maxValueBytes + 1
	}
	if n.Alias != nil {
		return yamlSize(n.Alias, total, depth+1)
	}
	for _, item := range n.Content {
		total = yamlSize(item, total, depth+1)
	}
	return total + nodeCost + len(n.Value)
}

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

const outputFunction = "output"

// parseMetered parses a Go template whose loops, calls and output draw on the budget.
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

// instrument starts every block with an empty write, which can fail: text/template has
// no other way to stop a loop without output. Values are measured before they are printed.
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
		results := call(args)
		if err := b.chargeValue(results[0].Interface()); err != nil {
			panic(err)
		}
		return results
	}).Interface()
}

var formatVerb = regexp.MustCompile(`%[^a-zA-Z%]*`)

// estimateGrowth estimates the bytes or steps of a Sprig call that can far exceed the size of its
// arguments, such as `repeat 1000000 "x"`, so that it is refused before it runs. It is 0 for other calls.
func estimateGrowth(name string, args []reflect.Value) float64 {
	number := func(v reflect.Value) float64 { return math.Abs(float64(v.Int())) }
	length := func(i int) float64 { return float64(args[i].Len()) }
	nodes := func(i int) float64 { return float64(sizeOf(args[i], 0, 0) / nodeCost) }
	total := 0.0
	switch name {
	case "repeat":
		return number(args[0]) * length(1)
	case "indent", "nindent":
		return number(args[0]) * float64(1+strings.Count(args[1].String(), "\n"))
	case "until", "untilStep":
		for _, arg := range args {
			total += nodeCost * number(arg)
		}
	case "seq":
		for _, arg := range args[0].Seq2() {
			total += nodeCost * number(arg)
		}
	case "replace":
		return length(1) * float64(strings.Count(args[2].String(), args[0].String()))
	case "wrapWith", "regexReplaceAll", "mustRegexReplaceAll", "regexReplaceAllLiteral", "mustRegexReplaceAllLiteral":
		return length(1) * length(2)
	case "join":
		return length(0) * nodes(1)
	case "uniq", "mustUniq":
		return nodes(0) * nodes(0)
	case "printf":
		arguments := nodeCost * nodes(1)
		for _, verb := range formatVerb.FindAllString(args[0].String(), -1) {
			// fmt accepts widths up to a million from an argument.
			width := 1e6 * float64(strings.Count(verb, "*"))
			for digits := range strings.FieldsFuncSeq(verb, func(r rune) bool { return r < '0' || r > '9' }) {
				n, _ := strconv.ParseFloat(digits, 64)
				width += n
			}
			total += arguments * (1 + width/nodeCost)
		}
	}
	return total
}
