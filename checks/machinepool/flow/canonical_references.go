package flow

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// writeReference appends the canonical text of a reference. That text serves to compare expressions
// that cannot be evaluated, so it must not depend on the names through which a value is passed:
//
//   - A template variable, local, module input or module output is replaced by its definition.
//   - An attribute of a resource becomes the resource's address, as its ID, name and ARN all identify
//     the same object.
//   - Anything else, such as an input of the root module, stays.
//
// Addresses are enclosed in delimiter, which tells them from literal text.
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
	if s.inProgress[address] { // The references form a cycle.
		return
	}
	s.inProgress[address] = true
	defer delete(s.inProgress, address)
	if definedIn, definition, rest := i.definitionOf(t); definition != nil {
		s.writeDefinition(definedIn, definition, rest)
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

// writeDefinition writes what the remaining steps of a reference select from its definition. For
// local.a.b, where a is an object literal, that is only the expression of b.
func (s *canonicalWriter) writeDefinition(i *moduleInstance, definition hclsyntax.Expression, steps hcl.Traversal) {
	for len(steps) > 0 {
		attribute := attributeOf(definition, stepName(steps, 0))
		if attribute == nil {
			break
		}
		definition, steps = attribute, steps[1:]
	}
	s.write(i, definition, nil)
	s.writeSteps(steps, 0)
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

	repeatsArguments := n.typeFacts != nil && len(n.typeFacts.Mirrors) > 0
	if n.resource.Mode != module.Managed || repeatsArguments {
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
