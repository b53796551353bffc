package partial

import (
	"errors"
	"maps"
	"text/template"
	"text/template/parse"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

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

	// spareBuffers are outputs of finished branches and calls, whose memory can be used again.
	spareBuffers []Text

	loopDepth int
	// callDepth counts the running calls of each named template.
	callDepth map[string]int

	// clock orders the creation of values and the start of branches; see assignments.go.
	clock       int
	allocations map[uintptr]allocation
	// branches are the enclosing branches on unknown conditions, the innermost last.
	branches []*branch
	// facts are the values of conditions within those branches.
	facts map[string]bool
	// factIDs are the keys of facts, the newest last.
	factIDs []string

	// referrersByMap are the unknown values that may refer to a known map; see aliases.go.
	referrersByMap map[uintptr][]referrer
	aliasEdges     map[aliasEdge]bool
	lastWalk       writeWalk

	// These logs only grow, so that a loop can see what one pass added; see unknown_loop.go.
	aliasEdgeTimes   []int
	loggedWrites     []*writeLog
	unsharedMapTimes []int
	// placeholderBitsInUse counts the placeholders of the loops around the evaluation.
	placeholderBitsInUse int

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
		referrersByMap: map[uintptr][]referrer{}, aliasEdges: map[aliasEdge]bool{},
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
	e.output = e.output[:0]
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

func (e *Evaluator) errorf(format string, args ...any) *manifest.Error {
	return manifest.Errorf(model.Position{File: e.file.path, Line: e.file.line(e.node)}, format, args...)
}

// giveUp ends an evaluation that cannot track the unknown values any further. It does not return.
func (e *Evaluator) giveUp(format string, args ...any) {
	e.budget.Exceed(format, args...)
}
