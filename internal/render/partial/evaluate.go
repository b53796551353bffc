package partial

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"text/template"
	"text/template/parse"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// File is a parsed template file. It is safe for concurrent use.
type File struct {
	path, source string
	main         *parse.Tree
	defines      map[string]*parse.Tree
	// definesModifier is true if one of the definitions has a function that modifies a map.
	definesModifier func() bool
	// callsUnknown is true if it names a function without a class.
	callsUnknown bool
}

// Parse reads a template. The path is for positions.
func Parse(path, source string) (*File, error) {
	const main = "\x00main"
	trees, parser := map[string]*parse.Tree{}, parse.New(main)
	parser.Mode = parse.SkipFuncCheck
	if _, err := parser.Parse(source, "", "", trees); err != nil {
		return nil, err
	}
	f := &File{path: path, source: source, main: trees[main], defines: trees}
	for _, tree := range trees {
		f.callsUnknown = f.callsUnknown || callsUnknown(tree.Root)
	}
	delete(trees, main)
	f.definesModifier = sync.OnceValue(func() bool {
		for _, tree := range trees {
			if codeOfText(tree.Root.String())&modifyingActions != 0 {
				return true
			}
		}
		return false
	})
	return f, nil
}

// CallsUnknownFunction reports whether the file names a function that the evaluator does not know,
// even in a branch that is never taken.
func (f *File) CallsUnknownFunction() bool { return f.callsUnknown }

func callsUnknown(node parse.Node) bool {
	switch n := node.(type) {
	case *parse.IdentifierNode:
		return !knows(n.Ident)
	case *parse.ListNode:
		return n != nil && slices.ContainsFunc(n.Nodes, callsUnknown)
	case *parse.PipeNode:
		return n != nil && slices.ContainsFunc(n.Cmds, func(c *parse.CommandNode) bool { return slices.ContainsFunc(c.Args, callsUnknown) })
	case *parse.ActionNode:
		return callsUnknown(n.Pipe)
	case *parse.TemplateNode:
		return callsUnknown(n.Pipe)
	case *parse.ChainNode:
		return callsUnknown(n.Node)
	case *parse.IfNode:
		return callsUnknown(&n.BranchNode)
	case *parse.WithNode:
		return callsUnknown(&n.BranchNode)
	case *parse.RangeNode:
		return callsUnknown(&n.BranchNode)
	case *parse.BranchNode:
		return callsUnknown(n.Pipe) || callsUnknown(n.List) || callsUnknown(n.ElseList)
	}
	return false
}

// definition is a template that can be called by name.
type definition struct {
	file *File
	tree *parse.Tree
}

// ErrRequested is the cause of a failure by `fail` or `required`, whose message is the chart's.
var ErrRequested = errors.New("the chart asks to fail")

// Evaluator runs the templates of one release.
type Evaluator struct {
	// Lookup answers `lookup`. Without it, every call finds nothing.
	Lookup func(Call) Answer
	// Served reports whether the cluster is known to serve an API.
	Served func(apiVersion string) bool
	// AssumeServed is the stand-in of the answer for any other API.
	AssumeServed bool
	// Other calls a function that the evaluator lacks.
	Other func(name string, args []any) (any, error)
	// Unanswered are the calls of `lookup` that Causes refer to.
	Unanswered []Call

	budget    *sandbox.Budget
	functions template.FuncMap
	templates map[string]definition
	// sources identifies the text of all templates.
	sources string

	// The state of the running template.
	file      *File
	node      parse.Node
	variables []*variable
	loop      *loop
	output    Text

	loopDepth int
	calls     map[string]int
	clock     int
	births    map[uintptr]birth
	branches  []*branch
	// facts are the values of conditions within those branches.
	facts map[string]bool
	// holders are the unknown values that may be, or hold, a known map.
	holders  map[uintptr][]holder
	holdings map[holding]bool
	// These grow with each holding, write and retired lazy map, so that a loop finds its own.
	holdingAges   []int
	logged        []*editLog
	retiredBirths []int
	// carriedBits counts the placeholders of the loops around the evaluation.
	carriedBits int
	// The lazy maps, by the entry that holds each and by its own address.
	lazyByEntry   map[place]*lazyMap
	lazyByAddress map[uintptr]*lazyMap
	// found are the results of `lookup` by the id of its arguments, and lookedUp by their maps.
	found    map[string]*lookupResult
	lookedUp map[uintptr]*lookupResult
}

// New makes an evaluator with the functions of Sprig.
func New(b *sandbox.Budget, functions template.FuncMap) *Evaluator {
	e := &Evaluator{
		budget: b, functions: maps.Clone(functions), templates: map[string]definition{},
		calls: map[string]int{}, births: map[uintptr]birth{}, facts: map[string]bool{},
		holders: map[uintptr][]holder{}, holdings: map[holding]bool{},
		lazyByEntry: map[place]*lazyMap{}, lazyByAddress: map[uintptr]*lazyMap{},
		found: map[string]*lookupResult{}, lookedUp: map[uintptr]*lookupResult{},
	}
	maps.Copy(e.functions, builtins)
	maps.Copy(e.functions, encodings(b))
	return e
}

// Add makes a file and its definitions known. A later definition wins unless it is empty.
func (e *Evaluator) Add(name string, f *File) {
	e.sources = hash(e.sources, f.source)
	e.templates[name] = definition{f, f.main}
	e.addDefinitions(f)
}

func (e *Evaluator) addDefinitions(f *File) {
	for name, tree := range f.defines {
		if _, defined := e.templates[name]; !defined || !parse.IsEmptyTree(tree.Root) {
			e.templates[name] = definition{f, tree}
		}
	}
}

// Execute evaluates a file that was added. If enabled is unknown, so is whether the output
// exists. The error is a *manifest.Error, and no unknown value can avert it.
func (e *Evaluator) Execute(name string, dot, enabled any) ([]Document, error) {
	e.output = nil
	_, err := e.fork(e.branchOn(enabled), func() (any, error) { return nil, e.run(e.templates[name], dot) }, nil)
	if err != nil {
		return nil, err
	}
	return documents(e.output), nil
}

// Switch says whether a subchart is enabled: true, false or an unknown value. The first
// boolean at one of the paths decides, and likely is the result with the stand-ins.
func (e *Evaluator) Switch(parent any, values map[string]any, paths [][]string, likely bool) any {
	var deciders []any
	for _, path := range paths {
		var v any = values
		for _, key := range path {
			v = e.entryOf(v, key)
		}
		if _, decides := v.(bool); !isMissing(v) {
			if deciders = append(deciders, v); decides {
				break
			}
		}
	}
	own := constant(likely)
	if !e.known(deciders) {
		own = ask(e.summarize(deciders), "enables", likely)
	}
	return e.boolean(and(e.truth(parent), own))
}

// callNesting is what one call counts towards the limit on nesting.
const callNesting = 4

// run evaluates a template into the current output.
func (e *Evaluator) run(d definition, dot any) error {
	if d.tree == nil {
		return nil
	}
	e.budget.Enter(d.file.path, callNesting)
	file, node, variables, loop := e.file, e.node, e.variables, e.loop
	e.file, e.variables, e.loop = d.file, nil, nil
	e.declare("$", dot)
	err := e.list(dot, d.tree.Root)
	// The text of `tpl` is a value, so the position is that of the call.
	if failed, ok := errors.AsType[*manifest.Error](err); ok && failed.File == "" && file != nil {
		failed.File, failed.Line = file.path, file.line(node)
	}
	e.file, e.node, e.variables, e.loop = file, node, variables, loop
	e.budget.Leave()
	return err
}

func (f *File) line(n parse.Node) int {
	if n == nil {
		return 0
	}
	return 1 + strings.Count(f.source[:min(int(n.Position()), len(f.source))], "\n")
}

func (e *Evaluator) errorf(format string, args ...any) *manifest.Error {
	return manifest.Errorf(model.Position{File: e.file.path, Line: e.file.line(e.node)}, format, args...)
}

func (e *Evaluator) list(dot any, list *parse.ListNode) error { return e.nodes(dot, list.Nodes) }

func (e *Evaluator) nodes(dot any, nodes []parse.Node) error {
	for i, node := range nodes {
		if e.loop != nil {
			if skipped := e.truth(e.loop.skipped.value); !skipped.is(false) {
				_, err := e.fork(skipped, nil, func() (any, error) {
					e.assign(e.loop.skipped, false)
					return nil, e.nodes(dot, nodes[i:])
				})
				return err
			}
		}
		e.node = node
		if err := e.evaluate(dot, node); err != nil {
			return err
		}
	}
	return nil
}

func (e *Evaluator) evaluate(dot any, node parse.Node) error {
	switch n := node.(type) {
	case *parse.TextNode:
		e.emit(string(n.Text))
	case *parse.ActionNode:
		v, err := e.pipeline(dot, n.Pipe)
		if err == nil && len(n.Pipe.Decl) == 0 {
			e.emit(v)
		}
		return err
	case *parse.IfNode:
		return e.conditional(dot, &n.BranchNode)
	case *parse.WithNode:
		return e.conditional(dot, &n.BranchNode)
	case *parse.RangeNode:
		return e.rangeNode(dot, n)
	case *parse.TemplateNode:
		argument, err := e.pipeline(dot, n.Pipe)
		if err != nil {
			return err
		}
		text, err := e.include(n.Name, argument)
		if err == nil {
			e.emit(text)
		}
		return err
	case *parse.BreakNode:
		e.assign(e.loop.stopped, true)
		e.assign(e.loop.skipped, true)
	case *parse.ContinueNode:
		e.assign(e.loop.skipped, true)
	}
	return nil
}

func (e *Evaluator) conditional(dot any, n *parse.BranchNode) error {
	defer e.popVariables(len(e.variables))
	v, err := e.pipeline(dot, n.Pipe)
	if err != nil {
		return err
	}
	inner := dot
	if n.NodeType == parse.NodeWith {
		inner = v
	}
	_, err = e.fork(e.branchOn(v), e.body(inner, n.List), e.body(dot, n.ElseList))
	return err
}

// branchOn is truth for a decision that the template makes.
func (e *Evaluator) branchOn(v any) condition {
	c := e.truth(v)
	if c.test != nil && c.causes.Has(Encrypted) {
		marked := *c.test
		marked.causes.Sources |= EncryptedBranch
		c.test = &marked
	}
	return c
}

func (e *Evaluator) body(dot any, list *parse.ListNode) func() (any, error) {
	if list == nil {
		return nil
	}
	return func() (any, error) {
		defer e.popVariables(len(e.variables))
		return nil, e.list(dot, list)
	}
}

func (e *Evaluator) declare(name string, value any) {
	e.variables = append(e.variables, &variable{name, value, e.tick()})
}

func (e *Evaluator) popVariables(count int) { e.variables = e.variables[:count] }

func (e *Evaluator) variable(name string) (*variable, error) {
	for i := len(e.variables) - 1; i >= 0; i-- {
		if e.variables[i].name == name {
			return e.variables[i], nil
		}
	}
	return nil, e.errorf("undefined variable: %s", name)
}

func (e *Evaluator) pipeline(dot any, pipe *parse.PipeNode) (value any, err error) {
	if pipe == nil {
		return nil, nil
	}
	var piped []any
	for _, command := range pipe.Cmds {
		if value, err = e.command(dot, command.Args[0], command.Args[1:], piped); err != nil {
			return nil, err
		}
		piped = []any{value}
	}
	for _, declared := range pipe.Decl {
		if !pipe.IsAssign {
			e.declare(declared.Ident[0], value)
			continue
		}
		v, err := e.variable(declared.Ident[0])
		if err != nil {
			return nil, err
		}
		e.assign(v, value)
	}
	return value, nil
}

// command evaluates a word with its operands, and with the value that is piped into it.
func (e *Evaluator) command(dot any, word parse.Node, operands []parse.Node, piped []any) (any, error) {
	if n, ok := word.(*parse.IdentifierNode); ok && (n.Ident == "and" || n.Ident == "or") {
		return e.shortCircuit(dot, n.Ident == "or", operands, piped)
	}
	args := make([]any, 0, len(operands)+1)
	for _, operand := range operands {
		v, err := e.command(dot, operand, nil, nil)
		if err != nil {
			return nil, err
		}
		args = append(args, v)
	}
	args = append(args, piped...)
	switch n := word.(type) {
	case *parse.IdentifierNode:
		if setsEmptyDict(n.Ident, operands) {
			args[2] = e.emptyMapFor(args[0], args[1], args[2])
		}
		return e.function(n.Ident, args)
	case *parse.FieldNode:
		return e.chain(dot, n.Ident, args)
	case *parse.VariableNode:
		v, err := e.variable(n.Ident[0])
		if err != nil {
			return nil, err
		}
		return e.chain(v.value, n.Ident[1:], args)
	case *parse.ChainNode:
		receiver, err := e.command(dot, n.Node, nil, nil)
		if err != nil {
			return nil, err
		}
		return e.chain(receiver, n.Field, args)
	case *parse.PipeNode:
		return e.pipeline(dot, n)
	case *parse.DotNode:
		return dot, nil
	case *parse.BoolNode:
		return n.True, nil
	case *parse.StringNode:
		return n.Text, nil
	case *parse.NumberNode:
		return number(n), nil
	}
	return nil, nil
}

// number gives a constant the type that text/template gives it.
func number(n *parse.NumberNode) any {
	hex := strings.HasPrefix(strings.ToLower(n.Text), "0x")
	written := !hex && n.Text[0] != '\'' && strings.ContainsAny(n.Text, ".eEpP")
	if written || !n.IsInt {
		return n.Float64
	}
	return int(n.Int64)
}

// shortCircuit is `or`, which ends at a true operand, or `and`, which ends at a false one.
func (e *Evaluator) shortCircuit(dot any, endsAt bool, operands []parse.Node, piped []any) (any, error) {
	if len(operands) == 0 {
		if len(piped) == 0 {
			return nil, e.errorf("wrong number of args for and or or")
		}
		return piped[0], nil
	}
	first, err := e.command(dot, operands[0], nil, nil)
	if err != nil || len(operands)+len(piped) == 1 {
		return first, err
	}
	ends := e.truth(first)
	if !endsAt {
		ends = ends.not()
	}
	return e.fork(ends, func() (any, error) { return first, nil }, func() (any, error) { return e.shortCircuit(dot, endsAt, operands[1:], piped) })
}
