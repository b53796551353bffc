package trial

import (
	"iter"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// Site is a place of the module whose value may be user data.
type Site struct {
	// Address is that of the local, output, resource or call, and Name that of the argument.
	Address, Name string
	At            hcl.Range
	// Final is false where a later expression may still change the text.
	Final bool

	node     hclsyntax.Node
	scope    *scope
	evaluate func(*scope) cty.Value
}

// Sites lists the locals, outputs and arguments of the module and of the local modules that it calls,
// whether their blocks have instances or not. They can be read in any run of the same evaluator.
func (r *Run) Sites() []*Site { return r.root.sites() }

func (s *scope) sites() []*Site {
	var out []*Site
	for _, l := range s.module.Locals {
		evaluate := func(s *scope) cty.Value { return s.local(l).value }
		out = append(out, &Site{Address: s.prefix + "local." + l.Name, At: l.NameRange, node: l.Attribute, scope: s, evaluate: evaluate})
	}
	for _, o := range s.module.Outputs {
		evaluate := func(s *scope) cty.Value { return s.output(o).value }
		out = append(out, &Site{Address: s.prefix + "output." + o.Name, At: o.Block.DefRange(), node: o.Block, scope: s, evaluate: evaluate})
	}

	for _, r := range slices.Concat(s.module.Resources, s.module.Data) {
		switch {
		case isCloudInitConfig(r):
			message := func(s *scope, names *hcl.EvalContext) cty.Value { return s.cloudInitConfig(r, names) }
			out = append(out, s.site(r.Address(), r.Repetition, "rendered", r.Block, r.Block.DefRange(), message))
		case r.Mode == module.Managed && r.Type != "terraform_data":
			out = append(out, s.argumentSites(r.Address(), r.Repetition, r.Block.Body)...)
		}
	}

	for _, c := range s.module.Calls {
		if c.Module == nil {
			out = append(out, s.argumentSites("module."+c.Name, c.Repetition, c.Block.Body)...)
			continue
		}
		for _, i := range s.someInstances("module."+c.Name, c.Repetition) {
			if s.run.spend(stepsPerBlock) {
				out = append(out, s.child(c, i).sites()...)
			}
		}
	}
	return out
}

func (s *scope) argumentSites(address string, repetition module.Repetition, body *hclsyntax.Body) []*Site {
	var out []*Site
	for _, a := range module.SortedAttributes(body) {
		if !slices.Contains(metaArguments, a.Name) {
			argument := func(s *scope, names *hcl.EvalContext) cty.Value { return s.value(a.Expr, names) }
			out = append(out, s.site(address, repetition, a.Name, a, a.NameRange, argument))
		}
	}
	for _, b := range body.Blocks {
		if !slices.Contains(metaArguments, b.Type) {
			out = append(out, s.argumentSites(address, repetition, b.Body)...)
		}
	}
	return out
}

func (s *scope) site(address string, repetition module.Repetition, name string, node hclsyntax.Node, at hcl.Range, value func(*scope, *hcl.EvalContext) cty.Value) *Site {
	evaluate := func(s *scope) cty.Value {
		var values []cty.Value
		for _, i := range s.someInstances(address, repetition) {
			values = append(values, value(s, i.names))
		}
		return cty.TupleVal(values)
	}
	return &Site{Address: s.prefix + address, Name: name, At: at, Final: true, node: node, scope: s, evaluate: evaluate}
}

// someInstances are those whose texts may differ. A block without known ones gets one with unknown keys.
func (s *scope) someInstances(address string, r module.Repetition) []instance {
	const most = 8

	instances, _ := s.instances(address, r)
	switch {
	case len(instances) == 0:
		return []instance{{key: Gap, names: noNames()}}
	case r.ForEach == nil:
		return instances[:1]
	}
	return instances[:min(len(instances), most)]
}

// Form is the value of a site under one outcome of its conditions.
type Form struct {
	site   *Site
	result *result
}

// In evaluates the site in a run.
func (site *Site) In(r *Run) Form {
	s := site.scope.in(r)
	return Form{site, s.declare(site.node, site.Name, itsText, func() cty.Value { return withoutExports(site.evaluate(s)) })}
}

// in is the same instance of a module in another run.
func (s *scope) in(r *Run) *scope {
	if s.parent == nil {
		return r.root
	}
	other := *s
	other.run = r
	other.parent = s.parent.in(r)
	return &other
}

// maxBranches bounds the forms of one site.
const maxBranches = 200

// Branches has a form for each outcome of the open conditions. All combinations would be too many, so it
// takes the usual answers, their opposites, and each single deviation from these two. That covers
// all outcomes of any two conditions.
func (f Form) Branches() (forms []Form, complete bool) {
	if f.result.reads&openCondition == 0 {
		return []Form{f}, true
	}

	for _, contrary := range []bool{false, true} {
		varied := map[string]bool{}
		for queue := []*assumptions{{contrary: contrary}}; len(queue) > 0; queue = queue[1:] {
			if len(forms) == maxBranches {
				return forms, false
			}
			run := f.result.run.With(nil, f.result.run.Cloud)
			run.assumed = queue[0]
			forms = append(forms, f.site.In(run))
			queue = append(queue, run.assumed.deviations(varied)...)
		}
	}
	return forms, true
}

// Reads reports whether the value was made from an input of the contract.
func (f Form) Reads(input string) bool {
	return f.result.reads&f.result.run.evaluator.bitOf(input) != 0
}

// Texts yields the strings in the value, each with its nearest key. An unknown value is a gap.
func (f Form) Texts() iter.Seq2[string, string] {
	return func(yield func(name, text string) bool) { eachText(f.site.Name, f.result.value, yield) }
}

func eachText(name string, v cty.Value, yield func(name, text string) bool) (goOn bool) {
	if !v.IsKnown() {
		return yield(name, Gap)
	}
	if text, isText := Text(v); isText {
		return yield(name, text)
	}
	if !iterable(v) {
		return true
	}

	for key, element := range v.Elements() {
		if hasFields(v) {
			name = key.AsString()
		}
		if !eachText(name, element, yield) {
			return false
		}
	}
	return true
}

// Literal is a text that is written in the module.
type Literal struct {
	Text string
	At   hcl.Range
	// Block is set on the header that a part block of cloudinit_config gives.
	Block *hclsyntax.Block
}

// Literals lists the texts that the value is made of, in the order of their use. It evaluates anew.
func (f Form) Literals() []Literal {
	earlier := f.result.run
	run := earlier.evaluator.fresh().Try(earlier.Inputs, earlier.Cloud)
	run.assumed = earlier.assumed
	run.tracing = true
	f.site.In(run)
	return run.literals
}

func (r *Run) trace(v cty.Value, at hcl.Range) {
	if !r.tracing {
		return
	}
	if text, isText := Text(v); isText && at.Filename != "" {
		r.literals = append(r.literals, Literal{Text: text, At: at})
	}
}
