package trial

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// Site is a local, output or argument whose value may be user data. The sites of a module are found
// once, and then evaluated in many runs, each with other sample inputs.
type Site struct {
	// Address is that of the local, output, resource or call, and Name that of the argument.
	Address, Name string
	At            hcl.Range
	// IsArgument is false for a local or output, whose text a later expression may still change.
	IsArgument bool

	// node is the key under which values are cached.
	node hclsyntax.Node
	// scope is the module instance in the run that found the site. evaluate gets its counterpart in the
	// run that asks for the value.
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
		out = append(out, s.resourceSites(r)...)
	}

	for _, c := range s.module.Calls {
		if c.Module == nil {
			out = append(out, s.argumentSites("module."+c.Name, c.Repetition, c.Block.Body)...)
			continue
		}
		for _, i := range s.sampleInstances("module."+c.Name, c.Repetition) {
			if s.run.chargeSteps(stepsPerBlock) {
				out = append(out, s.child(c, i).sites()...)
			}
		}
	}
	return out
}

// resourceSites returns the message of a cloudinit_config, or the arguments that a resource sends to a
// cloud. Data sources and terraform_data start no machine.
func (s *scope) resourceSites(r *module.Resource) []*Site {
	switch {
	case isCloudInitConfig(r):
		message := func(s *scope, names *hcl.EvalContext) cty.Value { return s.cloudInitConfig(r, names) }
		return []*Site{s.newArgumentSite(r.Address(), r.Repetition, "rendered", r.Block, r.Block.DefRange(), message)}
	case r.Mode == module.Managed && r.Type != "terraform_data":
		return s.argumentSites(r.Address(), r.Repetition, r.Block.Body)
	}
	return nil
}

func (s *scope) argumentSites(address string, repetition module.Repetition, body *hclsyntax.Body) []*Site {
	var out []*Site
	for _, a := range module.SortedAttributes(body) {
		if !slices.Contains(module.MetaArguments, a.Name) {
			argument := func(s *scope, names *hcl.EvalContext) cty.Value { return s.value(a.Expr, names) }
			out = append(out, s.newArgumentSite(address, repetition, a.Name, a, a.NameRange, argument))
		}
	}
	for _, b := range body.Blocks {
		if !slices.Contains(module.MetaArguments, b.Type) {
			out = append(out, s.argumentSites(address, repetition, b.Body)...)
		}
	}
	return out
}

// newArgumentSite returns a site that evaluates to a tuple, with the value for each sampled instance of
// the block at address.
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
