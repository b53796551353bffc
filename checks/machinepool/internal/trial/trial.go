package trial

import (
	"maps"
	"slices"
	"sync"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// Limits of one run. Beyond them, values are unknown.
const (
	maxSteps     = 400_000
	maxDepth     = 1_000
	maxInstances = 1_024
)

// Evaluator starts the runs of one module, and caches results between them. It is not safe for
// concurrent use.
type Evaluator struct {
	root *module.Module
	// inputs are the names of the variables that the controller sets. The others are user variables, and
	// have their defaults.
	inputs []string
	// exhausted is set once any run exceeds maxSteps or maxDepth.
	exhausted bool

	// histories let a run reuse a result whose dependencies are the same as in an earlier run.
	histories map[declaration]*history
	templates map[string]hclsyntax.Expression
	// distinctInputValues holds the values that each input has had. Their positions serve as IDs.
	distinctInputValues map[string][]cty.Value
	// usesUpperCaseStates reports whether the module spells the state of a machine as RUNNING.
	usesUpperCaseStates func() bool

	// withoutDefaults is the same Evaluator with userVariablesUnknown. It is created on first use.
	withoutDefaults *Evaluator

	// The remaining fields change results, so they are set only on an Evaluator with an empty cache.

	// userVariablesUnknown disregards the defaults of user variables.
	userVariablesUnknown bool
	// assumeUnknownBlocksExist gives instances to a block whose count or for_each is unknown.
	assumeUnknownBlocksExist bool
	// assumedMemberListings are data sources that find all machines of the pool, whatever their filters.
	assumedMemberListings []*module.Resource
	// region is set only by InRegion.
	region string
}

// New returns an Evaluator for a module.
func New(m *module.Module, c contract.Contract) *Evaluator {
	e := &Evaluator{root: m, distinctInputValues: map[string][]cty.Value{}, histories: map[declaration]*history{}, templates: map[string]hclsyntax.Expression{}}
	e.usesUpperCaseStates = sync.OnceValue(func() bool { return usesUpperCaseStates(m) })
	for _, input := range c.Inputs {
		e.inputs = append(e.inputs, input.Name)
	}
	return e
}

func (e *Evaluator) withEmptyCache() *Evaluator {
	other := New(e.root, contract.Contract{})
	other.inputs = e.inputs
	other.templates = e.templates
	return other
}

// Exhausted reports whether a run took too many steps. Later runs evaluate nothing.
func (e *Evaluator) Exhausted() bool { return e.exhausted }

// Exhausted reports whether any run of r's Evaluator took too many steps.
func (r *Run) Exhausted() bool { return r.evaluator.exhausted }

// Run is one evaluation of the module, with given inputs and a simulated cloud. Values are computed on
// first use.
type Run struct {
	Inputs map[string]cty.Value
	Cloud  Cloud

	evaluator *Evaluator
	root      *scope
	results   []*result
	// inputValueIDs identify the value of each input, so that runs are quick to compare. An ID is 0
	// until it is needed. Runs with the same value share the pointer, so that only one computes it.
	inputValueIDs []*int
	// currentDeclaration is the declaration that is being evaluated.
	currentDeclaration *result
	steps, depth       int
	// assumedOutcomes fixes the conditions that are unknown or that users can change. It is usually
	// nil.
	assumedOutcomes *assumptions
	// recordsLiterals collects the evaluated string literals, to trace user data back to its source.
	recordsLiterals bool
	literals        []Literal

	fullyEvaluated bool
	failures       []Failure
	resources      []*Resource
}

// Start returns a new run. An input of the contract that is not given is unknown.
func (e *Evaluator) Start(inputs map[string]cty.Value, cloud Cloud) *Run {
	r := e.newRun(inputs, cloud)
	for range e.inputs {
		r.inputValueIDs = append(r.inputValueIDs, new(int))
	}
	return r
}

// With starts a run that differs from this one in some inputs.
func (r *Run) With(changes map[string]cty.Value, cloud Cloud) *Run {
	e := r.evaluator
	next := e.newRun(r.Inputs, cloud)
	next.inputValueIDs = r.inputValueIDs
	if len(changes) == 0 {
		return next
	}

	next.Inputs = maps.Clone(r.Inputs)
	maps.Copy(next.Inputs, changes)
	next.inputValueIDs = slices.Clone(r.inputValueIDs)
	for n, name := range e.inputs {
		if _, changed := changes[name]; changed {
			next.inputValueIDs[n] = new(int)
		}
	}
	return next
}

// withUnknownUserVariables starts a run with the same inputs that disregards the defaults of user variables.
func (r *Run) withUnknownUserVariables() *Run {
	e := r.evaluator
	if e.withoutDefaults == nil {
		e.withoutDefaults = e.withEmptyCache()
		e.withoutDefaults.userVariablesUnknown = true
	}
	return e.withoutDefaults.Start(r.Inputs, r.Cloud)
}

func (e *Evaluator) newRun(inputs map[string]cty.Value, cloud Cloud) *Run {
	r := &Run{Inputs: inputs, Cloud: cloud, evaluator: e, currentDeclaration: &result{}}
	r.root = &scope{run: r, module: e.root}
	return r
}

// Resources lists the instances of resources and data sources that certainly exist.
func (r *Run) Resources() []*Resource {
	r.evaluateAll()
	return r.resources
}

// Output returns the value of an output. It is unknown if the module lacks it.
func (r *Run) Output(name string) cty.Value {
	if o := r.root.module.Output(name); o != nil {
		return exportsToUnknown(r.root.output(o).value)
	}
	return cty.DynamicVal
}

// HasSameOutputAs reports whether an output was evaluated once for both runs, and so is the same.
func (r *Run) HasSameOutputAs(name string, other *Run) bool {
	o := r.root.module.Output(name)
	return o == nil || r.root.output(o) == other.root.output(o)
}

// ObservesMembers reports whether an output depends on the instances that the cloud reports.
func (r *Run) ObservesMembers(name string) bool {
	o := r.root.module.Output(name)
	return o != nil && r.root.output(o).dependencies.has(readsMembers)
}

// DependsOnGuessedMembers reports whether an output is made from a query whose filters are not understood.
func (r *Run) DependsOnGuessedMembers(name string) bool {
	o := r.root.module.Output(name)
	return o != nil && r.root.output(o).dependencies.has(readsGuessedMembers)
}

func (r *Run) evaluateAll() {
	if r.fullyEvaluated {
		return
	}
	r.fullyEvaluated = true

	for _, s := range r.root.withDescendants() {
		s.evaluateAll()
	}
}

func (r *Run) collect(declared *result) {
	r.failures = append(r.failures, declared.failures...)
	r.resources = append(r.resources, declared.resources...)
}
