package trial

import (
	"iter"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// Site is a local, output or argument whose value may be user data.
type Site struct {
	// Address is that of the local, output, resource or call, and Name that of the argument.
	Address, Name string
	At            hcl.Range
	// IsArgument is false for a local or output, whose text a later expression may still change.
	IsArgument bool

	node     hclsyntax.Node
	scope    *scope
	evaluate func(*scope) cty.Value
}

// Sites returns the sites of the module and of the local modules that it calls, even of blocks without
// instances. They can be evaluated in any run of the same Evaluator.
func (r *Run) Sites() []*Site { return r.root.sites() }

// sites collects the locals, outputs and arguments of one module instance, each with a function that
// evaluates it in a given scope.
func (s *scope) sites() []*Site {
	var out []*Site
	for _, l := range s.module.Locals {
		evaluate := func(s *scope) cty.Value { return s.local(l).value }
		out = append(out, &Site{Address: s.addressPrefix + "local." + l.Name, At: l.NameRange, node: l.Attribute, scope: s, evaluate: evaluate})
	}
	for _, o := range s.module.Outputs {
		evaluate := func(s *scope) cty.Value { return s.output(o).value }
		out = append(out, &Site{Address: s.addressPrefix + "output." + o.Name, At: o.Block.DefRange(), node: o.Block, scope: s, evaluate: evaluate})
	}

	for _, r := range slices.Concat(s.module.Resources, s.module.Data) {
		switch {
		case isCloudInitConfig(r):
			message := func(s *scope, names *hcl.EvalContext) cty.Value { return s.cloudInitConfig(r, names) }
			out = append(out, s.newArgumentSite(r.Address(), r.Repetition, "rendered", r.Block, r.Block.DefRange(), message))
		case r.Mode == module.Managed && r.Type != "terraform_data":
			out = append(out, s.argumentSites(r.Address(), r.Repetition, r.Block.Body)...)
		}
	}

	for _, c := range s.module.Calls {
		if c.Module == nil {
			out = append(out, s.argumentSites("module."+c.Name, c.Repetition, c.Block.Body)...)
			continue
		}
		for _, i := range s.sampleInstances("module."+c.Name, c.Repetition) {
			if s.run.spendSteps(stepsPerBlock) {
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
			out = append(out, s.newArgumentSite(address, repetition, a.Name, a, a.NameRange, argument))
		}
	}
	for _, b := range body.Blocks {
		if !slices.Contains(metaArguments, b.Type) {
			out = append(out, s.argumentSites(address, repetition, b.Body)...)
		}
	}
	return out
}

func (s *scope) newArgumentSite(address string, repetition module.Repetition, name string, node hclsyntax.Node, at hcl.Range, value func(*scope, *hcl.EvalContext) cty.Value) *Site {
	evaluate := func(s *scope) cty.Value {
		var values []cty.Value
		for _, i := range s.sampleInstances(address, repetition) {
			values = append(values, value(s, i.names))
		}
		return cty.TupleVal(values)
	}
	return &Site{Address: s.addressPrefix + address, Name: name, At: at, IsArgument: true, node: node, scope: s, evaluate: evaluate}
}

// sampleInstances returns the first instance for count, and the first few for for_each. If none is
// known, it returns one with an unknown key.
func (s *scope) sampleInstances(address string, r module.Repetition) []instance {
	const maxSamples = 8

	instances, _ := s.instances(address, r)
	switch {
	case len(instances) == 0:
		return []instance{{key: UnknownMark, names: emptyContext()}}
	case r.ForEach == nil:
		return instances[:1]
	}
	return instances[:min(len(instances), maxSamples)]
}

// SiteValue is the value of a site for one outcome of its conditions.
type SiteValue struct {
	site   *Site
	result *result
}

// Evaluate returns the site's value in a run.
func (site *Site) Evaluate(r *Run) SiteValue {
	s := site.scope.inRun(r)
	return SiteValue{site, s.evaluateCached(site.node, site.Name, textResult, func() cty.Value { return withoutExports(site.evaluate(s)) })}
}

// inRun returns the scope of the same module instance in another run (evaluation with sample inputs).
func (s *scope) inRun(r *Run) *scope {
	if s.parent == nil {
		return r.root
	}
	other := *s
	other.run = r
	other.parent = s.parent.inRun(r)
	return &other
}

const maxBranches = 200

// Branches returns the site's values for the outcomes of its open conditions (those that are unknown or
// that users can change). Instead of all combinations it tries the default outcomes, their opposites,
// and each single deviation from these two. That covers all outcomes of any two conditions.
func (f SiteValue) Branches() (values []SiteValue, complete bool) {
	if !f.result.dependencies.has(readsOpenCondition) {
		return []SiteValue{f}, true
	}

	for _, invertDefaults := range []bool{false, true} {
		varied := map[string]bool{}
		for queue := []*assumptions{{invertDefaults: invertDefaults}}; len(queue) > 0; queue = queue[1:] {
			if len(values) == maxBranches {
				return values, false
			}
			run := f.result.run.With(nil, f.result.run.Cloud)
			run.assumedOutcomes = queue[0]
			values = append(values, f.site.Evaluate(run))
			queue = append(queue, run.assumedOutcomes.variations(varied)...)
		}
	}
	return values, true
}

// Reads reports whether the value depends on an input of the contract.
func (f SiteValue) Reads(input string) bool {
	return f.result.dependencies.has(f.result.run.evaluator.inputBit(input))
}

// Texts yields the strings in the value, each with its nearest key. An unknown value is UnknownMark.
func (f SiteValue) Texts() iter.Seq2[string, string] {
	return func(yield func(name, text string) bool) { eachText(f.site.Name, f.result.value, yield) }
}

func eachText(name string, v cty.Value, yield func(name, text string) bool) (goOn bool) {
	if !v.IsKnown() {
		return yield(name, UnknownMark)
	}
	if text, isText := AsString(v); isText {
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
	// Block is set for the header that a part block of cloudinit_config generates.
	Block *hclsyntax.Block
}

// Literals returns the literals that the value is built from, in order of use. It evaluates the site
// again.
func (f SiteValue) Literals() []Literal {
	earlier := f.result.run
	run := earlier.evaluator.withEmptyCache().Start(earlier.Inputs, earlier.Cloud)
	run.assumedOutcomes = earlier.assumedOutcomes
	run.recordsLiterals = true
	f.site.Evaluate(run)
	return run.literals
}

func (r *Run) recordLiteral(v cty.Value, at hcl.Range) {
	if !r.recordsLiterals {
		return
	}
	if text, isText := AsString(v); isText && at.Filename != "" {
		r.literals = append(r.literals, Literal{Text: text, At: at})
	}
}
