package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
)

// Sources is what a part of a module depends on, conditions included: through named
// values, inputs, outputs and the bodies of resources. Nothing is evaluated, so that
// references may form a circle.
type Sources struct {
	Nodes []*Node
	// Inputs are those of the root module.
	Inputs []string
	// Unknown is true when something could not be followed: a module that is not
	// read, a name that nothing declares, a function that nobody knows.
	Unknown bool
	// Single is true when something is not repeated by a count or for_each, so that
	// the number of instances is not what is counted.
	Single bool

	// functions are calls whose results nobody knows, also for want of the template.
	functions []*hclsyntax.FunctionCallExpr
	seen      map[string]bool
	// shallow ends at resources.
	shallow bool
}

// SourcesOf gathers what an expression is made of, up to resources.
func (v *View) SourcesOf(n shape.Node) *Sources {
	if n.Expr == nil {
		return &Sources{Unknown: true}
	}
	i := v.run.top
	for _, c := range n.Frame.Calls() {
		i = i.child(c)
	}
	return i.valuesBehind(n.Expr)
}

// upstreamOf gathers what is behind a body or an expression.
func (i *instance) upstreamOf(part hclsyntax.Node) *Sources {
	s := &Sources{seen: map[string]bool{}}
	s.add(i, part)
	return s
}

// valuesBehind gathers what an expression is made of, up to resources.
func (i *instance) valuesBehind(part hclsyntax.Node) *Sources {
	s := &Sources{seen: map[string]bool{}, shallow: true}
	s.add(i, part)
	return s
}

// Behind lists the resources and data sources that a resource refers to, in any way.
func (n *Node) Behind() []*Node { return n.instance.upstreamOf(n.resource.Block.Body).Nodes }

// circle stands for a value that is asked for while it is worked out: it may
// follow everything behind it.
func (i *instance) circle(part hclsyntax.Node) *Value {
	if part == nil {
		return clean
	}
	var t Taint
	for _, name := range i.upstreamOf(part).Inputs {
		t.maybe |= i.run.bits[name]
	}
	return opaque(t)
}

func (s *Sources) add(i *instance, part hclsyntax.Node) {
	if b, ok := part.(*hclsyntax.Body); ok {
		for _, a := range module.SortedAttributes(b) {
			s.add(i, a.Expr)
		}
		for _, nested := range b.Blocks {
			s.add(i, nested.Body)
		}
		return
	}
	if x, ok := part.(hclsyntax.Expression); ok {
		s.references(i, x)
	}
	_ = hclsyntax.VisitAll(part, func(node hclsyntax.Node) hcl.Diagnostics {
		if x, ok := node.(*hclsyntax.FunctionCallExpr); ok {
			known := module.KnownFunction(x.Name)
			s.Unknown = s.Unknown || !known
			if !known || i.unread(x) {
				s.functions = appendNew(s.functions, x)
			}
		}
		return nil
	})
}

func (s *Sources) references(i *instance, x hclsyntax.Expression) {
	for _, t := range x.Variables() {
		name := stepName(t, 1)
		switch t.RootName() {
		case "local":
			if l := i.module.Local(name); l == nil {
				s.Unknown = true
			} else if s.first(i.prefix + "local." + name) {
				s.add(i, l.Expr)
			}
		case "var":
			s.input(i, name)
		case "module":
			s.output(i, t)
		case "data":
			s.resource(i.dataSource(name, stepName(t, 2)))
		case "ephemeral":
			s.resource(i.found(i.module.EphemeralResource(name, stepName(t, 2))))
		case "each", "count", "path", "terraform", "self":
		default:
			s.resource(i.managed(t.RootName(), name))
		}
	}
}

// first reports whether something is met for the first time.
func (s *Sources) first(address string) bool {
	met := s.seen[address]
	s.seen[address] = true
	return !met
}

func (s *Sources) input(i *instance, name string) {
	if i.parent == nil {
		s.Inputs = appendNew(s.Inputs, name)
	} else if a := i.call.Arguments[name]; a != nil && s.first(i.prefix+"var."+name) {
		s.add(i.parent, a.Expr)
	}
}

func (s *Sources) output(i *instance, t hcl.Traversal) {
	c := i.module.Call(stepName(t, 1))
	if c == nil || c.Module == nil {
		s.Unknown = true
		if c != nil && s.first(i.prefix+"module."+c.Name) {
			s.add(i, c.Block.Body)
		}
		return
	}
	rest := t[2:]
	if c.Repeated() && len(rest) > 0 {
		rest = rest[1:]
	}

	called := i.child(c)
	wanted := stepName(rest, 0)
	for _, o := range c.Module.Outputs {
		isRead := wanted == "" || wanted == o.Name
		if o.Value == nil || !isRead {
			continue
		}
		if s.first(called.prefix + "output." + o.Name) {
			s.add(called, o.Value.Expr)
		}
	}
}

func (s *Sources) resource(n *Node) {
	if n == nil {
		s.Unknown = true
		return
	}
	if !s.first(n.address) {
		return
	}
	s.Nodes = append(s.Nodes, n)
	s.Single = s.Single || !n.Managed() || !n.repeated()
	if !s.shallow {
		s.add(n.instance, n.resource.Block.Body)
	}
}

// repeated reports a resource with a key for each instance, here or on the way here.
func (n *Node) repeated() bool {
	return n.resource.Repeated() || slices.ContainsFunc(n.instance.calls(), (*module.Call).Repeated)
}

// calls lead to the instance from the root.
func (i *instance) calls() []*module.Call {
	if i.parent == nil {
		return nil
	}
	return append(i.parent.calls(), i.call)
}
