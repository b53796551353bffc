package sandbox

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/template/parse"
)

// Helm's engine cannot be cancelled and writes to unbounded buffers. Templates are
// therefore rewritten to call these probes, which charge the render's budget and do
// not change the output.
const (
	probePrefix = "_rolloutpin_"
	probeEnter  = probePrefix + "enter"  // a template starts
	probeLeave  = probePrefix + "leave"  // it ends
	probeLoop   = probePrefix + "loop"   // an iteration starts
	probeText   = probePrefix + "text"   // literal text is written
	probePrint  = probePrefix + "print"  // a value is written
	probeEncode = probePrefix + "encode" // a value goes to one of Helm's encoders
	probeDecode = probePrefix + "decode" // text goes to one of Helm's decoders
	probeTpl    = probePrefix + "tpl"    // text goes to `tpl`
	probeResult = probePrefix + "result" // a method, such as .Files.Get, returns
)

// argumentProbes check the argument of functions that Helm does not export, which Meter cannot wrap.
var argumentProbes = map[string]string{
	"tpl":    probeTpl,
	"toYaml": probeEncode, "mustToYaml": probeEncode, "toYamlPretty": probeEncode,
	"toJson": probeEncode, "mustToJson": probeEncode, "toToml": probeEncode, "mustToToml": probeEncode,
	"fromYaml": probeDecode, "fromYamlArray": probeDecode,
	"fromJson": probeDecode, "fromJsonArray": probeDecode, "fromToml": probeDecode,
}

const (
	// MaxActions bounds the parser, which recurses once per nested action.
	MaxActions = 50_000
	mainTree   = probePrefix + "main"
)

// Program is an instrumented template file.
type Program struct {
	Text      string
	lines     []int // the source line of each line of Text
	Functions map[string]bool
}

// HasProbe reports whether an expression, as an error quotes it, differs from its source.
func HasProbe(expression string) bool { return strings.Contains(expression, probePrefix) }

// SourceLine maps a line of Text to its line in the source. A nil Program changes nothing.
func (p *Program) SourceLine(line int) int {
	if p == nil || line < 1 || line > len(p.lines) {
		return line
	}
	return p.lines[line-1]
}

// CheckTemplate returns ErrRefused for a template that must not be parsed.
func CheckTemplate(file, source string) error {
	if strings.Count(source, "{{") > MaxActions {
		return limitError(file, "the template has more than %d actions", MaxActions)
	}
	if strings.Contains(source, probePrefix) {
		return limitError(file, "names that start with %s are reserved", probePrefix)
	}
	return nil
}

// Instrument adds probes to a template. file is empty for the text given to `tpl`.
// The error is that of CheckTemplate, or the parser's.
func Instrument(file, source string) (*Program, error) {
	if err := CheckTemplate(file, source); err != nil {
		return nil, err
	}
	trees := map[string]*parse.Tree{}
	parser := parse.New(mainTree)
	parser.Mode = parse.SkipFuncCheck
	if _, err := parser.Parse(source, "", "", trees); err != nil {
		return nil, err
	}
	w := &rewriter{file: file, Program: &Program{lines: []int{1}, Functions: map[string]bool{}}}
	for i := range len(source) {
		if source[i] == '\n' {
			w.newlines = append(w.newlines, parse.Pos(i))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(trees)) {
		if name == mainTree {
			w.writeTemplate(trees[name].Root)
			continue
		}
		w.writeAction("define %q", name)
		w.writeTemplate(trees[name].Root)
		w.writeAction("end")
	}
	w.Text = w.out.String()
	return w.Program, nil
}

type rewriter struct {
	*Program
	file     string
	newlines []parse.Pos
	line     int
	out      strings.Builder
}

// setSourceLine makes the node's source line the one that the following output maps to.
func (w *rewriter) setSourceLine(node parse.Node) {
	before, _ := slices.BinarySearch(w.newlines, node.Position())
	w.line = before + 1
}

func (w *rewriter) write(text string) {
	w.out.WriteString(text)
	for range strings.Count(text, "\n") {
		w.lines = append(w.lines, w.line)
	}
}

// writeAction puts every action on a line of its own, so that the line in an error identifies it.
func (w *rewriter) writeAction(format string, args ...any) {
	w.write("{{\n" + fmt.Sprintf(format, args...) + "}}")
}

func (w *rewriter) writeTemplate(root *parse.ListNode) {
	// A blank definition does not replace an earlier one, so it has to stay blank.
	if parse.IsEmptyTree(root) && len(root.String()) < 100 {
		w.write(root.String())
		return
	}
	w.setSourceLine(root)
	w.writeAction("%s %q %d %d", probeEnter, w.file, w.line, nestingDepth(root))
	w.writeList(root)
	w.writeAction("%s", probeLeave)
}

func (w *rewriter) writeList(list *parse.ListNode) {
	literal := 0
	for _, node := range list.Nodes {
		if text, ok := node.(*parse.TextNode); ok {
			literal += len(text.Text)
		}
	}
	if literal > 0 {
		w.writeAction("%s %d", probeText, literal)
	}
	for _, node := range list.Nodes {
		w.setSourceLine(node)
		w.writeNode(node)
	}
}

func (w *rewriter) writeNode(node parse.Node) {
	switch n := node.(type) {
	case *parse.TextNode:
		w.write(string(n.Text))
		if strings.HasSuffix(string(n.Text), "{") {
			w.write(" {{- /* keeps the brace apart from the next one */}}")
		}
	case *parse.ActionNode:
		w.instrumentPipeline(n.Pipe)
		if len(n.Pipe.Decl) == 0 {
			n.Pipe.Cmds = append(n.Pipe.Cmds, newCall(probePrint))
		}
		w.writeAction("%s", n.Pipe)
	case *parse.IfNode:
		w.writeBranch("if", &n.BranchNode)
	case *parse.WithNode:
		w.writeBranch("with", &n.BranchNode)
	case *parse.RangeNode:
		w.writeBranch("range", &n.BranchNode)
	case *parse.TemplateNode:
		if n.Pipe == nil {
			w.writeAction("template %q", n.Name)
			return
		}
		w.instrumentPipeline(n.Pipe)
		w.writeAction("template %q %s", n.Name, n.Pipe)
	default:
		w.write(n.String())
	}
}

func (w *rewriter) writeBranch(keyword string, n *parse.BranchNode) {
	w.instrumentPipeline(n.Pipe)
	w.writeAction("%s %s", keyword, n.Pipe)
	if keyword == "range" {
		w.writeAction("%s %q %d", probeLoop, w.file, w.line)
	}
	w.writeList(n.List)
	if n.ElseList != nil {
		w.writeAction("else")
		w.writeList(n.ElseList)
	}
	w.writeAction("end")
}

// instrumentPipeline adds a probe after each method call, and around each argument that argumentProbes checks.
func (w *rewriter) instrumentPipeline(pipe *parse.PipeNode) {
	var commands []*parse.CommandNode
	for i, command := range pipe.Cmds {
		for _, arg := range command.Args {
			w.visitOperand(arg)
		}
		function, isFunction := command.Args[0].(*parse.IdentifierNode)
		switch {
		case len(command.Args) == 1 && i == 0: // a plain value
			commands = append(commands, command)
		case !isFunction: // a method call
			commands = append(commands, command, newCall(probeResult))
		case argumentProbes[function.Ident] == "": // Meter wraps this function
			commands = append(commands, command)
		case len(command.Args) == 1: // x | toYaml becomes x | probe | toYaml
			commands = append(commands, newCall(argumentProbes[function.Ident]), command)
		default: // toYaml x becomes toYaml (probe x)
			command.Args[1] = &parse.PipeNode{Cmds: []*parse.CommandNode{newCall(argumentProbes[function.Ident], command.Args[1])}}
			commands = append(commands, command)
		}
	}
	pipe.Cmds = commands
}

func (w *rewriter) visitOperand(node parse.Node) {
	switch n := node.(type) {
	case *parse.PipeNode:
		w.instrumentPipeline(n)
	case *parse.IdentifierNode:
		w.Functions[n.Ident] = true
	case *parse.ChainNode:
		w.visitOperand(n.Node)
	}
}

func newCall(function string, args ...parse.Node) *parse.CommandNode {
	return &parse.CommandNode{Args: append([]parse.Node{parse.NewIdentifier(function)}, args...)}
}

// nestingDepth returns how deep blocks and parentheses nest, which decides the stack that a call needs.
func nestingDepth(nodes ...parse.Node) int {
	depth := 0
	for _, node := range nodes {
		switch n := node.(type) {
		case *parse.ListNode:
			if n != nil {
				depth = max(depth, 1+nestingDepth(n.Nodes...))
			}
		case *parse.PipeNode:
			if n != nil {
				for _, command := range n.Cmds {
					depth = max(depth, 1+nestingDepth(command.Args...))
				}
			}
		case *parse.ActionNode:
			depth = max(depth, nestingDepth(n.Pipe))
		case *parse.TemplateNode:
			depth = max(depth, nestingDepth(n.Pipe))
		case *parse.ChainNode:
			depth = max(depth, nestingDepth(n.Node))
		case *parse.IfNode:
			depth = max(depth, nestingDepth(n.Pipe, n.List, n.ElseList))
		case *parse.WithNode:
			depth = max(depth, nestingDepth(n.Pipe, n.List, n.ElseList))
		case *parse.RangeNode:
			depth = max(depth, nestingDepth(n.Pipe, n.List, n.ElseList))
		}
	}
	return depth
}
