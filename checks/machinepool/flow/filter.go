package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// filter is the condition of a for expression. In a list of a group's instances, it may drop some that
// still exist, whose Nodes Cluster API then deletes:
//
//	[for o in local.objs : o.id if o.state == "running"]      drops starting and stopped instances
//	[for o in local.objs : o.id if o.state != "terminated"]   drops none that exists
//
// Which attribute holds the state is unknown. So each attribute that the condition reads is set to each
// state name in turn, to see which names pass.
type filter struct {
	instance *moduleInstance
	env      *env
	loop     *hclsyntax.ForExpr
	cond     hclsyntax.Expression
	// negated is true if the filter keeps the elements for which cond is false.
	negated bool
	// evaluating prevents endless recursion, as a list may be filtered by itself.
	evaluating bool
}

// genericStates are state names that modules commonly define themselves. A filter that accepts Running
// and rejects all the others selects by state on any cloud.
var genericStates = provider.States{
	Running: "running", Live: []string{"pending", "provisioning", "staging", "starting", "stopping", "stopped", "unknown"},
}

// excludedStates returns the states of existing instances that the filter drops although it keeps
// running ones. It evaluates the condition with each state name of the clouds. Operands of && are tried
// separately, since the others may be unknown.
func (f *filter) excludedStates(clouds []provider.States) []string {
	if f.evaluating {
		return nil
	}
	f.evaluating = true
	defer func() { f.evaluating = false }()
	for _, part := range f.conjuncts() {
		if excluded := part.statesRejectedByCondition(clouds); len(excluded) > 0 {
			return excluded
		}
	}
	return nil
}

func (f *filter) conjuncts() []*filter {
	x, ok := stripParentheses(f.cond).(*hclsyntax.BinaryOpExpr)
	if !ok || x.Op != hclsyntax.OpLogicalAnd || f.negated {
		return []*filter{f}
	}
	left, right := *f, *f
	left.cond, right.cond = x.LHS, x.RHS
	return append(left.conjuncts(), right.conjuncts()...)
}

// statesRejectedByCondition tries each attribute that the condition reads as if it held the instance's
// state.
func (f *filter) statesRejectedByCondition(clouds []provider.States) []string {
	// A condition such as contains(other_list, id) reads no state, but inherits what that list omits.
	if excluded := f.statesMissingFromContainsList(); excluded != nil {
		return excluded
	}
	for _, path := range f.elementPaths() {
		for _, s := range clouds {
			if excluded := f.rejectedStates(path, s); len(excluded) > 0 {
				return excluded
			}
		}
		if excluded := f.rejectedStates(path, genericStates); len(excluded) == len(genericStates.Live) {
			return excluded
		}
		if f.dropsUnhealthy(path) {
			return []string{"unhealthy"}
		}
	}
	return nil
}

// elementPaths returns the condition's references to the loop variables, such as ["o", "state"].
func (f *filter) elementPaths() [][]string {
	var out [][]string
	for _, t := range f.cond.Variables() {
		root := t.RootName()
		if root != f.loop.ValVar && root != f.loop.KeyVar {
			continue
		}
		path := traversalNames(t)
		if !slices.ContainsFunc(out, func(o []string) bool { return slices.Equal(o, path) }) {
			out = append(out, path)
		}
	}
	return out
}

// keepsElementWith reports whether the filter keeps an element that has v at path. Its other attributes
// are unknown.
func (f *filter) keepsElementWith(path []string, v cty.Value) (keeps, known bool) {
	names := f.env.concreteValues(f.instance.fixedInputsScope)
	loopVariable := path[0]
	names[loopVariable] = f.sampleElement(path, v)
	holds, known := asBool(f.instance.fixedInputsScope.Value(f.cond, names))
	if f.negated {
		return !holds, known
	}
	return holds, known
}

// sampleElement builds the element {state = v} for the path o.state. The other attributes that the
// condition reads are added as unknown, as a missing one would be an error.
func (f *filter) sampleElement(path []string, v cty.Value) cty.Value {
	for _, name := range slices.Backward(path[1:]) {
		v = cty.ObjectVal(map[string]cty.Value{name: v})
	}
	for _, other := range f.elementPaths() {
		if areSiblingPaths(path, other) {
			v = withUnknown(v, other[1:])
		}
	}
	return v
}

// withUnknown adds an attribute of unknown value.
func withUnknown(v cty.Value, path []string) cty.Value {
	if !v.IsKnown() || !v.Type().IsObjectType() {
		return v
	}
	fields := v.AsValueMap()
	if len(path) == 1 {
		if _, ok := fields[path[0]]; !ok {
			fields[path[0]] = cty.DynamicVal
		}
		return cty.ObjectVal(fields)
	}
	inner, ok := fields[path[0]]
	if !ok {
		inner = cty.DynamicVal
	}
	fields[path[0]] = withUnknown(inner, path[1:])
	return cty.ObjectVal(fields)
}

// compactFilter returns the filter that is implied by compact([for ... : cond ? value : ""]), given
// compact's argument. It returns nil for any other argument.
func (i *moduleInstance) compactFilter(e *env, x hclsyntax.Expression) *filter {
	loop, ok := stripParentheses(x).(*hclsyntax.ForExpr)
	if !ok {
		return nil
	}
	c, ok := stripParentheses(loop.ValExpr).(*hclsyntax.ConditionalExpr)
	if !ok {
		return nil
	}
	f := &filter{instance: i, env: e.bind(loop.ValVar, untainted), loop: loop, cond: c.Condition}
	switch {
	case isNullOrEmpty(c.FalseResult):
		return f
	case isNullOrEmpty(c.TrueResult):
		f.negated = true
		return f
	}
	return nil
}

// areSiblingPaths reports whether a and b are different attributes of the same element.
func areSiblingPaths(a, b []string) bool {
	if len(a) < 2 || len(b) < 2 {
		return false
	}
	return a[0] == b[0] && !slices.Equal(a, b)
}

func isNullOrEmpty(x hclsyntax.Expression) bool {
	v, diags := x.Value(nil)
	if diags.HasErrors() || !v.IsKnown() {
		return false
	}
	return v.IsNull() || textOf(v) == ""
}
