package flow

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// moduleInstance is the root module, or one call of a module, in one run of the taint analysis. That
// analysis computes a Value for each expression: the tracked inputs that it depends on (its taints),
// with the chain of steps that shows why. moduleInstance caches the Values of variables, locals and
// outputs.
type moduleInstance struct {
	run    *analysisRun
	module *module.Module
	parent *moduleInstance
	call   *module.Call
	// addressPrefix is "" or, for example, "module.x.".
	addressPrefix string
	// These evaluate expressions with only the inputs that the analysis fixes, and also with the
	// defaults of user variables.
	fixedInputsScope, userDefaultsScope *module.Scope
	// sampleInputScopes evaluate them before and after each sample change of the tracked input.
	sampleInputScopes []sampleScopes

	vars, locals, outputs map[string]*Value
	localsInProgress      map[string]bool
	resources             map[*module.Resource]*Node
	children              map[string]*moduleInstance
	// remoteModuleOutputs is for modules whose source is not available. An entry is nil while it is
	// computed.
	remoteModuleOutputs map[string]*Value
	// repetitionTaint is the taint of the call's count or for_each. presenceTaint includes that of all
	// enclosing calls.
	repetitionTaint, presenceTaint Taint
	// env binds each and count inside the arguments of the call.
	env *env
}

func (i *moduleInstance) init() {
	i.vars = map[string]*Value{}
	i.locals = map[string]*Value{}
	i.outputs = map[string]*Value{}
	i.localsInProgress = map[string]bool{}
	i.resources = map[*module.Resource]*Node{}
	i.children = map[string]*moduleInstance{}
	i.remoteModuleOutputs = map[string]*Value{}
}

// recordsDependencyPaths is true in a run that tracks a single input. A run with several records only which
// of them reach a value, and not how.
func (i *moduleInstance) recordsDependencyPaths() bool { return i.run.soleTrackedInput != nil }

// variable returns the taints of an input variable. In the root module, a tracked variable is where a taint
// begins. In a called module, a variable has the taints of the call's argument.
func (i *moduleInstance) variable(name string) *Value {
	if v, ok := i.vars[name]; ok {
		return v
	}
	v := i.evalVariable(name)
	i.vars[name] = v
	return v
}

func (i *moduleInstance) evalVariable(name string) *Value {
	decl := i.module.Variable(name)
	if decl == nil {
		return untainted
	}
	step := func() Step { return Step{Text: i.addressPrefix + "var." + name, Range: decl.Block.DefRange()} }
	if i.parent == nil {
		return i.rootVariable(name, step)
	}
	a := i.call.Arguments[name]
	if a == nil {
		return untainted
	}
	return i.parent.taintsOf(i.env, a.Expr).withStep(i.recordsDependencyPaths(), step)
}

// rootVariable returns a value that certainly depends on the variable itself, if that is tracked. step
// begins the chain of references that a finding shows, such as var.bootstrap_data -> local.user_data.
func (i *moduleInstance) rootVariable(name string, step func() Step) *Value {
	thisInput, isTracked := i.run.trackedInputBits[name]
	if !isTracked {
		return untainted
	}
	taint := Taint{yes: thisInput}
	if input := i.run.soleTrackedInput; input != nil {
		taint.payloadEncodings = input.Form // such as base64; zero unless the input is the bootstrap data
		taint.dependencyPath = &stepChain{Step: step()}
	}
	return valueWithTaint(taint)
}

func (i *moduleInstance) local(name string) *Value {
	if v, ok := i.locals[name]; ok {
		return v
	}
	l := i.module.Local(name)
	switch {
	case l == nil:
		return untainted
	case i.localsInProgress[name]:
		return i.valueForReferenceCycle(l.Expr)
	}
	i.localsInProgress[name] = true
	v := i.taintsOf(nil, l.Expr).withStep(i.recordsDependencyPaths(), func() Step {
		return Step{Text: i.addressPrefix + "local." + name, Range: l.NameRange}
	})
	delete(i.localsInProgress, name)
	i.locals[name] = v
	return v
}

func (i *moduleInstance) output(name string) *Value {
	o := i.module.Output(name)
	if o == nil || o.Value == nil {
		return untainted
	}
	if v, ok := i.outputs[name]; ok {
		if v == nil { // Its evaluation is in progress.
			return i.valueForReferenceCycle(o.Value.Expr)
		}
		return v
	}
	i.outputs[name] = nil // in progress
	v := i.taintsOf(nil, o.Value.Expr)
	if i.parent != nil {
		v = v.withStep(i.recordsDependencyPaths(), func() Step { return Step{Text: i.addressPrefix + name, Range: o.Value.NameRange} })
	}
	i.outputs[name] = v
	return v
}
