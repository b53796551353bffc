// Package trial evaluates a module with concrete inputs and a made-up cloud, as an apply and
// a refresh would. It runs nothing. HCL and cty do the arithmetic; this package resolves
// references, and keeps unknown whatever only a provider could know. A known result
// or a failure is therefore what Terraform and OpenTofu give too, for a cluster whose exports are like
// the made-up ones.
//
// A precondition may reject autoscaling, labels, a size or a format. It may not reject 0 replicas,
// empty failure domains or a valid version, unless users can meet it by setting a variable.
package trial

import (
	"maps"
	"slices"
	"sync"

	"github.com/hashicorp/hcl/v2"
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

// Evaluator tries one module. It is not safe for concurrent use.
type Evaluator struct {
	root *module.Module
	// inputs are the names of the contract's inputs. The other variables have their defaults.
	inputs []string
	// histories let a run reuse a declaration that read nothing in which the runs differ.
	histories map[declaration]*history
	templates map[string]hclsyntax.Expression
	// values has, for each input, the different ones that runs were given.
	values    map[string][]cty.Value
	exhausted bool
	// anySettings makes the module's own variables unknown.
	anySettings bool
	// standIns is set by WithStandIns, and listedBy with it.
	standIns       bool
	listedBy       []*module.Resource
	writesCapitals func() bool
}

// New prepares the trials of a module.
func New(m *module.Module, c contract.Contract) *Evaluator {
	e := &Evaluator{root: m, values: map[string][]cty.Value{}, histories: map[declaration]*history{}, templates: map[string]hclsyntax.Expression{}}
	e.writesCapitals = sync.OnceValue(func() bool { return mentionsRunning(m) })
	for _, input := range c.Inputs {
		e.inputs = append(e.inputs, input.Name)
	}
	return e
}

// fresh is an evaluator of the same module that shares no results.
func (e *Evaluator) fresh() *Evaluator {
	other := New(e.root, contract.Contract{})
	other.inputs = e.inputs
	other.templates = e.templates
	return other
}

// Exhausted reports that a run took too many steps. Later runs evaluate nothing.
func (e *Evaluator) Exhausted() bool { return e.exhausted }

// Exhausted is that of the run's evaluator.
func (r *Run) Exhausted() bool { return r.evaluator.exhausted }

// Run is the module in one situation. Values are evaluated when they are asked for.
type Run struct {
	Inputs map[string]cty.Value
	Cloud  Cloud

	evaluator *Evaluator
	root      *scope
	results   []*result
	// choices number the value of each input, so that runs are quick to compare. A run shares those of
	// the inputs that it takes over from another.
	choices []*int
	// current is the declaration that is being evaluated.
	current      *result
	steps, depth int
	// assumed is nil in a run that leaves open conditions to their defaults.
	assumed *assumptions
	// literals are kept only while tracing.
	tracing  bool
	literals []Literal

	applied   bool
	failures  []Failure
	resources []*Resource
}

// Try starts a run. An input of the contract that is not given is unknown.
func (e *Evaluator) Try(inputs map[string]cty.Value, cloud Cloud) *Run {
	r := e.newRun(inputs, cloud)
	for range e.inputs {
		r.choices = append(r.choices, new(int))
	}
	return r
}

// With starts a run that differs from this one in some inputs.
func (r *Run) With(changes map[string]cty.Value, cloud Cloud) *Run {
	e := r.evaluator
	next := e.newRun(r.Inputs, cloud)
	next.choices = r.choices
	if len(changes) == 0 {
		return next
	}

	next.Inputs = maps.Clone(r.Inputs)
	maps.Copy(next.Inputs, changes)
	next.choices = slices.Clone(r.choices)
	for n, name := range e.inputs {
		if _, changed := changes[name]; changed {
			next.choices[n] = new(int)
		}
	}
	return next
}

func (e *Evaluator) newRun(inputs map[string]cty.Value, cloud Cloud) *Run {
	r := &Run{Inputs: inputs, Cloud: cloud, evaluator: e, current: &result{}}
	r.root = &scope{run: r, module: e.root}
	return r
}

// Cause says why an apply ends, or may end, with an error.
type Cause int

// The causes.
const (
	// Broken is an expression that cannot be evaluated.
	Broken Cause = iota
	// Rejected is a validation, precondition or postcondition that is false.
	Rejected
	// Undecided is such a condition whose value is unknown.
	Undecided
)

// Failure is a place at which an apply ends with an error.
type Failure struct {
	Cause Cause
	At    hcl.Range
	// Subject is the address of the declaration, without instance keys.
	Subject string
	// Reason quotes no value, since that could be a secret.
	Reason string

	// reads is what the declaration had read by then, and ownReads what the expression itself read.
	reads, ownReads reads
}

// Configurable reports a failure that other values of the module's own variables may avoid.
func (f Failure) Configurable() bool { return f.reads&ownVariables != 0 }

// Unavoidable reports a failure of this run that no value of the module's own variables prevents.
func (r *Run) Unavoidable(f Failure) bool {
	if !f.Configurable() {
		return true
	}

	e := r.evaluator.fresh()
	e.anySettings = true
	return e.Try(r.Inputs, r.Cloud).has(f)
}

// ReadsExports reports a failure of an expression that read the made-up exports.
func (r *Run) ReadsExports(f Failure) bool {
	return f.ownReads&r.evaluator.bitOf(contract.ClusterOutputs) != 0
}

// MadeUp reports a failure that other exports may avoid. One that is due to the members is not: the
// exports only serve to find those.
func (r *Run) MadeUp(f Failure) bool {
	if !r.ReadsExports(f) || f.ownReads&cloudMembers != 0 {
		return false
	}
	return !r.With(map[string]cty.Value{contract.ClusterOutputs: cty.DynamicVal}, r.Cloud).has(f)
}

func (r *Run) has(f Failure) bool {
	for _, other := range r.Failures() {
		if other.At == f.At && other.Cause == f.Cause {
			return true
		}
	}
	return false
}

// DependsOnlyOn reports whether the expression of a failure read some of these inputs, and nothing else.
func (r *Run) DependsOnlyOn(f Failure, inputs ...string) bool {
	others := f.reads
	for _, input := range inputs {
		others &^= r.evaluator.bitOf(input)
	}
	return f.reads != 0 && others == 0
}

// DependsOn reports whether the expression of a failure read an input.
func (r *Run) DependsOn(f Failure, input string) bool { return f.reads&r.evaluator.bitOf(input) != 0 }

// Failures lists what fails anywhere in the module and in the local modules that it calls.
func (r *Run) Failures() []Failure {
	r.apply()
	return r.failures
}

// Resources lists the instances of resources and data sources that certainly exist.
func (r *Run) Resources() []*Resource {
	r.apply()
	return r.resources
}

// Output is unknown if the module lacks it.
func (r *Run) Output(name string) cty.Value {
	if o := r.root.module.Output(name); o != nil {
		return withoutExports(r.root.output(o).value)
	}
	return cty.DynamicVal
}

// SharesOutput reports whether an output was evaluated once for both runs, and so is the same.
func (r *Run) SharesOutput(name string, other *Run) bool {
	o := r.root.module.Output(name)
	return o == nil || r.root.output(o) == other.root.output(o)
}

// ObservesMembers reports whether an output is made from what the cloud says of its instances.
func (r *Run) ObservesMembers(name string) bool {
	o := r.root.module.Output(name)
	return o != nil && r.root.output(o).reads&cloudMembers != 0
}

// GuessesMembers reports whether an output is made from a query whose filters are not understood.
func (r *Run) GuessesMembers(name string) bool {
	o := r.root.module.Output(name)
	return o != nil && r.root.output(o).reads&guessedMembers != 0
}

func (r *Run) apply() {
	if r.applied {
		return
	}
	r.applied = true

	for _, s := range r.root.withDescendants() {
		s.apply()
	}
}

func (r *Run) collect(declared *result) {
	r.failures = append(r.failures, declared.failures...)
	r.resources = append(r.resources, declared.resources...)
}
