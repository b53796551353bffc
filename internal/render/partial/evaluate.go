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
	// callsUnknown is true if the file names a function that classes.go does not list.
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
			if actionsInText(tree.Root.String())&modifyingActions != 0 {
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
		return !isClassified(n.Ident)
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

// Evaluator runs the templates of one Helm release whose inputs are partly unknown. Each unknown value
// has a stand-in, a concrete value that is used in the output. If the condition of an `if` is unknown,
// evalIfElse runs both branches and merges their results.
type Evaluator struct {
	// Lookup answers `lookup`. Without it, every call finds nothing.
	Lookup func(Call) Answer
	// Served reports whether the cluster is known to serve an API.
	Served func(apiVersion string) bool
	// AssumeServed is the stand-in for whether any other API is served.
	AssumeServed bool
	// CallOther calls a function that the evaluator lacks.
	CallOther func(name string, args []any) (any, error)
	// Unanswered are the calls of `lookup` that Causes refer to.
	Unanswered []Call

	budget    *sandbox.Budget
	functions template.FuncMap
	templates map[string]definition
	// sourcesDigest covers the text of all templates.
	sourcesDigest string

	// The state of the running template.
	file      *File
	node      parse.Node
	variables []*variable
	loop      *loop
	output    Text

	loopDepth int
	callDepth map[string]int
	// clock orders the creation of values and the start of branches; see branch.go.
	clock       int
	allocations map[uintptr]allocation
	branches    []*branch
	// facts are the values of conditions within those branches.
	facts map[string]bool
	// holders are the unknown values that may refer to a known map; see aliases.go.
	holders    map[uintptr][]holder
	aliasEdges map[aliasEdge]bool
	// These logs only grow, so that a loop can see what one pass added; see unknown_loop.go.
	aliasEdgeTimes  []int
	loggedWrites    []*editLog
	retiredMapTimes []int
	// carriedBits counts the placeholders of the loops around the evaluation.
	carriedBits int
	// These index the maps that a chart creates on first use; see lazy.go.
	lazyByEntry   map[location]*lazyMap
	lazyByAddress map[uintptr]*lazyMap
	// These index the results of `lookup` by the id of its arguments, and by the address of each map.
	lookupsByArgs map[string]*lookupResult
	lookupsByMap  map[uintptr]*lookupResult
}

// New makes an evaluator with the functions of Sprig.
func New(b *sandbox.Budget, functions template.FuncMap) *Evaluator {
	e := &Evaluator{
		budget: b, functions: maps.Clone(functions), templates: map[string]definition{},
		callDepth: map[string]int{}, allocations: map[uintptr]allocation{}, facts: map[string]bool{},
		holders: map[uintptr][]holder{}, aliasEdges: map[aliasEdge]bool{},
		lazyByEntry: map[location]*lazyMap{}, lazyByAddress: map[uintptr]*lazyMap{},
		lookupsByArgs: map[string]*lookupResult{}, lookupsByMap: map[uintptr]*lookupResult{},
	}
	maps.Copy(e.functions, builtins)
	maps.Copy(e.functions, encodings(b))
	return e
}

// Add makes a file and its definitions known. A later definition wins unless it is empty.
func (e *Evaluator) Add(name string, f *File) {
	e.sourcesDigest = hash(e.sourcesDigest, f.source)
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

// Execute evaluates a file that was added. If enabled is unknown, so is whether the output exists. An
// error is a *manifest.Error that occurs whatever the unknown values are.
func (e *Evaluator) Execute(name string, dot, enabled any) ([]Document, error) {
	e.output = nil
	_, err := e.evalIfElse(e.branchCondition(enabled), func() (any, error) { return nil, e.runTemplate(e.templates[name], dot) }, nil)
	if err != nil {
		return nil, err
	}
	return splitDocuments(e.output), nil
}

// SubchartEnabled returns true, false or an unknown value. parent says whether the parent chart is
// enabled, and paths are those of the subchart's condition: the first boolean among them decides.
// enabledWithStandIns is what Helm decided when it was given the stand-ins.
func (e *Evaluator) SubchartEnabled(parent any, values map[string]any, paths [][]string, enabledWithStandIns bool) any {
	var deciders []any
	for _, path := range paths {
		var v any = values
		for _, key := range path {
			v = e.entryOf(v, key)
		}
		if isMissing(v) {
			continue
		}
		deciders = append(deciders, v)
		if _, isBool := v.(bool); isBool {
			break
		}
	}
	enabled := constant(enabledWithStandIns)
	if !e.isFullyKnown(deciders) {
		enabled = newCondition(e.summarize(deciders), "enables", enabledWithStandIns)
	}
	return e.conditionValue(and(e.truthOf(parent), enabled))
}

// callNesting is what one call counts towards the limit on nesting.
const callNesting = 4

// runTemplate evaluates a template into the current output.
func (e *Evaluator) runTemplate(d definition, dot any) error {
	if d.tree == nil {
		return nil
	}
	e.budget.Enter(d.file.path, callNesting)
	file, node, variables, loop := e.file, e.node, e.variables, e.loop
	e.file, e.variables, e.loop = d.file, nil, nil
	e.declare("$", dot)
	err := e.evalList(dot, d.tree.Root)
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

func (e *Evaluator) evalList(dot any, list *parse.ListNode) error {
	return e.evalNodes(dot, list.Nodes)
}

func (e *Evaluator) evalNodes(dot any, nodes []parse.Node) error {
	for i, node := range nodes {
		// After a `break` or `continue` that may have run, the remaining nodes run only if it has not.
		if e.loop != nil {
			if skipped := e.truthOf(e.loop.skipsRest.value); !skipped.isConstant(false) {
				_, err := e.evalIfElse(skipped, nil, func() (any, error) {
					e.assign(e.loop.skipsRest, false)
					return nil, e.evalNodes(dot, nodes[i:])
				})
				return err
			}
		}
		e.node = node
		if err := e.evalNode(dot, node); err != nil {
			return err
		}
	}
	return nil
}

func (e *Evaluator) evalNode(dot any, node parse.Node) error {
	switch n := node.(type) {
	case *parse.TextNode:
		e.emit(string(n.Text))
	case *parse.ActionNode:
		v, err := e.evalPipeline(dot, n.Pipe)
		if err == nil && len(n.Pipe.Decl) == 0 {
			e.emit(v)
		}
		return err
	case *parse.IfNode:
		return e.evalIfOrWith(dot, &n.BranchNode)
	case *parse.WithNode:
		return e.evalIfOrWith(dot, &n.BranchNode)
	case *parse.RangeNode:
		return e.evalRange(dot, n)
	case *parse.TemplateNode:
		argument, err := e.evalPipeline(dot, n.Pipe)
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
		e.assign(e.loop.skipsRest, true)
	case *parse.ContinueNode:
		e.assign(e.loop.skipsRest, true)
	}
	return nil
}

func (e *Evaluator) evalIfOrWith(dot any, n *parse.BranchNode) error {
	defer e.popVariables(len(e.variables))
	v, err := e.evalPipeline(dot, n.Pipe)
	if err != nil {
		return err
	}
	inner := dot
	if n.NodeType == parse.NodeWith {
		inner = v
	}
	_, err = e.evalIfElse(e.branchCondition(v), e.bodyFunc(inner, n.List), e.bodyFunc(dot, n.ElseList))
	return err
}

// branchCondition is truthOf for an `if` or `with`. It records a dependency on an encrypted value.
func (e *Evaluator) branchCondition(v any) condition {
	c := e.truthOf(v)
	if c.predicate != nil && c.causes.Has(Encrypted) {
		marked := *c.predicate
		marked.causes.Sources |= EncryptedBranch
		c.predicate = &marked
	}
	return c
}

func (e *Evaluator) bodyFunc(dot any, list *parse.ListNode) func() (any, error) {
	if list == nil {
		return nil
	}
	return func() (any, error) {
		defer e.popVariables(len(e.variables))
		return nil, e.evalList(dot, list)
	}
}

func (e *Evaluator) declare(name string, value any) {
	e.variables = append(e.variables, &variable{name, value, e.nextTimestamp()})
}

func (e *Evaluator) popVariables(count int) { e.variables = e.variables[:count] }

func (e *Evaluator) findVariable(name string) (*variable, error) {
	for i := len(e.variables) - 1; i >= 0; i-- {
		if e.variables[i].name == name {
			return e.variables[i], nil
		}
	}
	return nil, e.errorf("undefined variable: %s", name)
}

func (e *Evaluator) evalPipeline(dot any, pipe *parse.PipeNode) (value any, err error) {
	if pipe == nil {
		return nil, nil
	}
	var piped []any
	for _, command := range pipe.Cmds {
		if value, err = e.evalCommand(dot, command.Args[0], command.Args[1:], piped); err != nil {
			return nil, err
		}
		piped = []any{value}
	}
	for _, declared := range pipe.Decl {
		if !pipe.IsAssign {
			e.declare(declared.Ident[0], value)
			continue
		}
		v, err := e.findVariable(declared.Ident[0])
		if err != nil {
			return nil, err
		}
		e.assign(v, value)
	}
	return value, nil
}

// evalCommand evaluates a word with its operands, and with the value that is piped into it.
func (e *Evaluator) evalCommand(dot any, word parse.Node, operands []parse.Node, piped []any) (any, error) {
	if n, ok := word.(*parse.IdentifierNode); ok && (n.Ident == "and" || n.Ident == "or") {
		return e.shortCircuit(dot, n.Ident == "or", operands, piped)
	}
	args := make([]any, 0, len(operands)+1)
	for _, operand := range operands {
		v, err := e.evalCommand(dot, operand, nil, nil)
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
		return e.evalFunction(n.Ident, args)
	case *parse.FieldNode:
		return e.evalFieldChain(dot, n.Ident, args)
	case *parse.VariableNode:
		v, err := e.findVariable(n.Ident[0])
		if err != nil {
			return nil, err
		}
		return e.evalFieldChain(v.value, n.Ident[1:], args)
	case *parse.ChainNode:
		receiver, err := e.evalCommand(dot, n.Node, nil, nil)
		if err != nil {
			return nil, err
		}
		return e.evalFieldChain(receiver, n.Field, args)
	case *parse.PipeNode:
		return e.evalPipeline(dot, n)
	case *parse.DotNode:
		return dot, nil
	case *parse.BoolNode:
		return n.True, nil
	case *parse.StringNode:
		return n.Text, nil
	case *parse.NumberNode:
		return numberValue(n), nil
	}
	return nil, nil
}

// numberValue gives a constant the type that text/template gives it.
func numberValue(n *parse.NumberNode) any {
	hex := strings.HasPrefix(strings.ToLower(n.Text), "0x")
	looksLikeFloat := !hex && n.Text[0] != '\'' && strings.ContainsAny(n.Text, ".eEpP")
	if looksLikeFloat || !n.IsInt {
		return n.Float64
	}
	return int(n.Int64)
}

// shortCircuit evaluates `or`, which ends at a true operand, or `and`, which ends at a false one.
func (e *Evaluator) shortCircuit(dot any, isOr bool, operands []parse.Node, piped []any) (any, error) {
	if len(operands) == 0 {
		if len(piped) == 0 {
			return nil, e.errorf("wrong number of args for and or or")
		}
		return piped[0], nil
	}
	first, err := e.evalCommand(dot, operands[0], nil, nil)
	if err != nil || len(operands)+len(piped) == 1 {
		return first, err
	}
	ends := e.truthOf(first)
	if !isOr {
		ends = ends.not()
	}
	return e.evalIfElse(ends, func() (any, error) { return first, nil }, func() (any, error) { return e.shortCircuit(dot, isOr, operands[1:], piped) })
}
