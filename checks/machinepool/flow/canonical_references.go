package flow

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// writeReference appends the canonical text of a reference: its definition if it has one, or else its
// address. An attribute of a resource is written as the resource, since its ID, name and address
// identify the same object.
func (s *canonicalWriter) writeReference(i *moduleInstance, t hcl.Traversal, templateVars map[string]string) {
	root, name := t.RootName(), stepName(t, 1)
	if text, ok := templateVars[root]; ok {
		s.WriteString(text)
		s.writeSteps(t, 1)
		return
	}
	address := i.addressPrefix + root + "." + name
	if root == "data" || root == "module" {
		address += "." + stepName(t, 2)
	}
	if s.inProgress[address] {
		return
	}
	s.inProgress[address] = true
	defer delete(s.inProgress, address)
	if where, x, rest := i.definitionOf(t); x != nil {
		for len(rest) > 0 && attributeOf(x, stepName(rest, 0)) != nil {
			x, rest = attributeOf(x, stepName(rest, 0)), rest[1:]
		}
		s.write(where, x, nil)
		s.writeSteps(rest, 0)
		return
	}
	switch root {
	case "local", "var", "module", "path", "each", "count", "self", "terraform":
		s.WriteString(delimiter + address)
		s.writeSteps(t, 2)
		s.WriteString(delimiter)
	default:
		s.writeResource(i, t, address)
	}
}

func (s *canonicalWriter) writeSteps(t hcl.Traversal, from int) {
	for n := from; n < len(t); n++ {
		s.WriteString("." + stepName(t, n))
	}
}

// writeResource writes a resource's address. It adds the arguments of data sources and of resources
// such as terraform_data, whose attributes repeat their arguments.
func (s *canonicalWriter) writeResource(i *moduleInstance, t hcl.Traversal, address string) {
	n := i.managedNode(t.RootName(), stepName(t, 1))
	if t.RootName() == "data" {
		n = i.dataSourceNode(stepName(t, 1), stepName(t, 2))
	}
	s.WriteString(delimiter + address + delimiter)
	if n == nil {
		return
	}

	mirrors := n.typeFacts != nil && len(n.typeFacts.Mirrors) > 0
	if n.resource.Mode != module.Managed || mirrors {
		s.writeBody(i, n.resource.Block.Body)
	}
}

func (s *canonicalWriter) writeBody(i *moduleInstance, b *hclsyntax.Body) {
	for _, a := range module.SortedAttributes(b) {
		if a.Name != "depends_on" {
			s.WriteString(delimiter + a.Name + "=")
			s.write(i, a.Expr, nil)
		}
	}
	for _, nested := range b.Blocks {
		if nested.Type != "lifecycle" {
			s.writeBody(i, nested.Body)
		}
	}
}
