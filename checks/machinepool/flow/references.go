package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
)

// Sources lists what a part of a module refers to, directly or through locals, variables, outputs and
// resource bodies. Nothing is evaluated, so cycles are harmless and both branches of a conditional
// count.
type Sources struct {
	Nodes []*Node
	// Inputs are those of the root module.
	Inputs []string
	// Unknown is true if a remote module, an undeclared name or an unknown function could not be
	// followed.
	Unknown bool
	// Single is true if Nodes has a data source, or a resource without count or for_each.
	Single bool

	// unknownCalls are calls of unknown functions, and of templatefile with an unreadable file.
	unknownCalls    []*hclsyntax.FunctionCallExpr
	seen            map[string]bool
	stopAtResources bool
}

// SourcesOf returns what an expression refers to, without looking into resources.
func (v *View) SourcesOf(n shape.Node) *Sources {
	if n.Expr == nil {
		return &Sources{Unknown: true}
	}
	i := v.run.root
	for _, c := range n.Frame.Calls() {
		i = i.child(c)
	}
	return i.directReferences(n.Expr)
}

// transitiveReferences returns what a body or expression refers to, also through resources.
func (i *moduleInstance) transitiveReferences(part hclsyntax.Node) *Sources {
	s := &Sources{seen: map[string]bool{}}
	s.add(i, part)
	return s
}

// directReferences is like transitiveReferences, but does not look into resources.
func (i *moduleInstance) directReferences(part hclsyntax.Node) *Sources {
	s := &Sources{seen: map[string]bool{}, stopAtResources: true}
	s.add(i, part)
	return s
}

// Behind returns the resources and data sources that n refers to, directly or indirectly.
func (n *Node) Behind() []*Node { return n.instance.transitiveReferences(n.resource.Block.Body).Nodes }

// BehindArgument is like Behind, but starts from the argument at a dotted path.
func (n *Node) BehindArgument(path string) []*Node {
	var nodes []*Node
	for _, s := range n.Settings(path) {
		if s.Attribute != nil {
			nodes = append(nodes, n.instance.transitiveReferences(s.Attribute.Expr).Nodes...)
		}
	}
	return nodes
}

func (s *Sources) add(i *moduleInstance, part hclsyntax.Node) {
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
		s.addReferences(i, x)
	}
	_ = hclsyntax.VisitAll(part, func(node hclsyntax.Node) hcl.Diagnostics {
		if x, ok := node.(*hclsyntax.FunctionCallExpr); ok {
			known := module.KnownFunction(x.Name)
			s.Unknown = s.Unknown || !known
			if !known || i.hasUnreadableTemplate(x) {
				s.unknownCalls = appendNew(s.unknownCalls, x)
			}
		}
		return nil
	})
}

func (s *Sources) addReferences(i *moduleInstance, x hclsyntax.Expression) {
	for _, t := range x.Variables() {
		name := stepName(t, 1)
		switch t.RootName() {
		case "local":
			if l := i.module.Local(name); l == nil {
				s.Unknown = true
			} else if s.firstVisit(i.addressPrefix + "local." + name) {
				s.add(i, l.Expr)
			}
		case "var":
			s.addInput(i, name)
		case "module":
			s.addModuleOutput(i, t)
		case "data":
			s.addResource(i.dataSourceNode(name, stepName(t, 2)))
		case "ephemeral":
			s.addResource(i.nodeOrNil(i.module.EphemeralResource(name, stepName(t, 2))))
		case "each", "count", "path", "terraform", "self":
			continue
		default:
			s.addResource(i.managedNode(t.RootName(), name))
		}
	}
}

func (s *Sources) firstVisit(address string) bool {
	seen := s.seen[address]
	s.seen[address] = true
	return !seen
}

func (s *Sources) addInput(i *moduleInstance, name string) {
	if i.parent == nil {
		s.Inputs = appendNew(s.Inputs, name)
	} else if a := i.call.Arguments[name]; a != nil && s.firstVisit(i.addressPrefix+"var."+name) {
		s.add(i.parent, a.Expr)
	}
}

func (s *Sources) addModuleOutput(i *moduleInstance, t hcl.Traversal) {
	c := i.module.Call(stepName(t, 1))
	if c == nil || c.Module == nil {
		s.Unknown = true
		if c != nil && s.firstVisit(i.addressPrefix+"module."+c.Name) {
			s.add(i, c.Block.Body)
		}
		return
	}
	rest := t[2:]
	if c.Repeated() && len(rest) > 0 {
		rest = rest[1:] // Skip the instance key of module.NAME[KEY].OUTPUT.
	}

	called := i.child(c)
	wanted := stepName(rest, 0)
	for _, o := range c.Module.Outputs {
		isRead := wanted == "" || wanted == o.Name
		if o.Value == nil || !isRead {
			continue
		}
		if s.firstVisit(called.addressPrefix + "output." + o.Name) {
			s.add(called, o.Value.Expr)
		}
	}
}

func (s *Sources) addResource(n *Node) {
	if n == nil {
		s.Unknown = true
		return
	}
	if !s.firstVisit(n.address) {
		return
	}
	s.Nodes = append(s.Nodes, n)
	s.Single = s.Single || !n.Managed() || !n.isRepeated()
	if !s.stopAtResources {
		s.add(n.instance, n.resource.Block.Body)
	}
}

// isRepeated reports whether the resource or an enclosing module call has count or for_each.
func (n *Node) isRepeated() bool {
	return n.resource.Repeated() || slices.ContainsFunc(n.instance.callPath(), (*module.Call).Repeated)
}

func (i *moduleInstance) callPath() []*module.Call {
	if i.parent == nil {
		return nil
	}
	return append(i.parent.callPath(), i.call)
}

func (s *Sources) hasEphemeral(root *module.Module) bool {
	for _, name := range s.Inputs {
		if v := root.Variable(name); v != nil && v.Ephemeral != nil {
			if value, diags := v.Ephemeral.Expr.Value(nil); !diags.HasErrors() && textOf(value) == "true" {
				return true
			}
		}
	}
	return slices.ContainsFunc(s.Nodes, func(n *Node) bool { return n.resource.Mode == module.Ephemeral })
}
