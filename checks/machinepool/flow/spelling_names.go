package flow

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// reference writes what a reference leads to. Attributes of a resource count as
// the resource: its id, name and address mean the same thing.
func (s *spelling) reference(i *instance, t hcl.Traversal, names map[string]string) {
	root, name := t.RootName(), stepName(t, 1)
	if text, ok := names[root]; ok {
		s.WriteString(text)
		s.rest(t, 1)
		return
	}
	address := i.prefix + root + "." + name
	if root == "data" || root == "module" {
		address += "." + stepName(t, 2)
	}
	if s.active[address] {
		return
	}
	s.active[address] = true
	defer delete(s.active, address)
	if where, x, rest := i.declared(t); x != nil {
		for len(rest) > 0 && attributeOf(x, stepName(rest, 0)) != nil {
			x, rest = attributeOf(x, stepName(rest, 0)), rest[1:]
		}
		s.write(where, x, nil)
		s.rest(rest, 0)
		return
	}
	switch root {
	case "local", "var", "module", "path", "each", "count", "self", "terraform":
		s.WriteString(mark + address)
		s.rest(t, 2)
		s.WriteString(mark)
	default:
		s.node(i, t, address)
	}
}

func (s *spelling) rest(t hcl.Traversal, from int) {
	for n := from; n < len(t); n++ {
		s.WriteString("." + stepName(t, n))
	}
}

// node writes a resource, and the arguments of one whose attributes repeat them:
// data sources, and what exists in the state only.
func (s *spelling) node(i *instance, t hcl.Traversal, address string) {
	n := i.managed(t.RootName(), stepName(t, 1))
	if t.RootName() == "data" {
		n = i.dataSource(stepName(t, 1), stepName(t, 2))
	}
	s.WriteString(mark + address + mark)
	if n == nil {
		return
	}

	mirrors := n.row != nil && len(n.row.Mirrors) > 0
	if n.resource.Mode != module.Managed || mirrors {
		s.body(i, n.resource.Block.Body)
	}
}

func (s *spelling) body(i *instance, b *hclsyntax.Body) {
	for _, a := range module.SortedAttributes(b) {
		if a.Name != "depends_on" {
			s.WriteString(mark + a.Name + "=")
			s.write(i, a.Expr, nil)
		}
	}
	for _, nested := range b.Blocks {
		if nested.Type != "lifecycle" {
			s.body(i, nested.Body)
		}
	}
}
