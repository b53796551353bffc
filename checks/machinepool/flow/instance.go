package flow

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// moduleInstance is the root module, or one call of a module, in one run of the taint analysis. It
// caches the taints of its variables, locals and outputs.
type moduleInstance struct {
	run    *analysisRun
	module *module.Module
	parent *moduleInstance
	call   *module.Call
	// addressPrefix is "" or, for example, "module.x.".
	addressPrefix string
	// givenScope knows only the given inputs. defaultsScope also assumes the defaults of user
	// variables.
	givenScope, defaultsScope *module.Scope
	samples                   []sampleScopes

	vars, locals, outputs map[string]*Value
	localsInProgress      map[string]bool
	resources             map[*module.Resource]*Node
	children              map[string]*moduleInstance
	// remotes holds the results of modules whose source is not available. An entry is nil while it is
	// computed.
	remotes map[string]*Value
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
	i.remotes = map[string]*Value{}
}

func (i *moduleInstance) keepsProofs() bool { return i.run.soleSource != nil }

// variable returns the taints of an input variable: its own source in the root module, or else those of
// the call's argument.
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
		bit, ok := i.run.sourceBits[name]
		if !ok {
			return untainted
		}
		t := Taint{yes: bit}
		if s := i.run.soleSource; s != nil {
			t.payloadForms, t.proof = s.Form, &proofChain{Step: step()}
		}
		return valueWithTaint(t)
	}
	a := i.call.Arguments[name]
	if a == nil {
		return untainted
	}
	return i.parent.eval(i.env, a.Expr).withStep(i.keepsProofs(), step)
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
		return i.cyclicValue(l.Expr)
	}
	i.localsInProgress[name] = true
	v := i.eval(nil, l.Expr).withStep(i.keepsProofs(), func() Step {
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
		if v == nil {
			return i.cyclicValue(o.Value.Expr)
		}
		return v
	}
	i.outputs[name] = nil
	v := i.eval(nil, o.Value.Expr)
	if i.parent != nil {
		v = v.withStep(i.keepsProofs(), func() Step { return Step{Text: i.addressPrefix + name, Range: o.Value.NameRange} })
	}
	i.outputs[name] = v
	return v
}
