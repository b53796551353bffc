package machinepool

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// An edit of a variable can make the code that reads it invalid. For example, join(",", var.node_labels) needs a
// list, and fails once the variable is a map. Such a finding has advice, but nothing for --fix to apply.

// typeChange is the edit of a variable's type.
type typeChange struct {
	variable *module.Variable
	from, to cty.Type
}

// withTypeFix is withFix, but has the edits only if the module stays valid.
func (in *Input) withTypeFix(f model.Finding, advice string, edits []model.Edit, change typeChange) model.Finding {
	if !change.keepsDefaultValid() {
		return withFix(f, advice+", and remove the default, which does not have that type", nil)
	}
	breaksRead := in.hasArgument(func(block string, a *hclsyntax.Attribute) bool {
		return slices.ContainsFunc(a.Expr.Variables(), func(read hcl.Traversal) bool {
			// The value of a local or of a module's input may be used in any way.
			isWholeArgument := a.Expr.Range() == read.SourceRange() && block != "locals" && block != "module"
			return isReferenceTo(read, "var", change.variable.Name) && !change.keepsReadValid(read, isWholeArgument)
		})
	})
	if breaksRead {
		return withFix(f, advice+", and adapt the expressions that read the variable, if they rely on another type", nil)
	}
	return withFix(f, advice, edits)
}

func (c typeChange) keepsDefaultValid() bool {
	if c.variable.Default == nil {
		return true
	}
	value, isConstant := constantValue(c.variable.Default)
	if !isConstant {
		return false
	}
	_, err := convert.Convert(value, c.to)
	return err == nil
}

// keepsReadValid follows a reference such as var.captf_cluster.name in both types.
func (c typeChange) keepsReadValid(read hcl.Traversal, isWholeArgument bool) bool {
	from, to := c.from, c.to
	for _, step := range read[2:] {
		from, to = attributeType(from, step), attributeType(to, step)
		if from == cty.NilType || to == cty.NilType {
			return false
		}
	}
	switch {
	case from.Equals(to), from == cty.DynamicPseudoType && to.IsPrimitiveType():
		return true
	default: // Terraform converts a number for an argument that needs a string.
		return isWholeArgument && from == cty.String && to == cty.Number
	}
}

// attributeType returns cty.NilType unless step selects an attribute that a value of type t may have.
func attributeType(t cty.Type, step hcl.Traverser) cty.Type {
	attribute, isAttribute := step.(hcl.TraverseAttr)
	switch {
	case t == cty.DynamicPseudoType:
		return t
	case isAttribute && t.IsObjectType() && t.HasAttribute(attribute.Name):
		return t.AttributeType(attribute.Name)
	}
	return cty.NilType
}

// needsInsensitive reports whether a variable reaches a place at which Terraform refuses a sensitive value: for_each,
// or an output that is not marked as sensitive.
func (in *Input) needsInsensitive(name string) bool {
	seen := map[*module.Local]bool{}
	var reads func(expr hclsyntax.Expression) bool
	reads = func(expr hclsyntax.Expression) bool {
		return slices.ContainsFunc(expr.Variables(), func(read hcl.Traversal) bool {
			for _, local := range in.Module.Locals {
				if !seen[local] && isReferenceTo(read, "local", local.Name) {
					seen[local] = true
					return reads(local.Expr)
				}
			}
			return isReferenceTo(read, "var", name)
		})
	}
	isExposed := func(o *module.Output) bool {
		return o.Value != nil && !boolArgument(o.Block.Body.Attributes["sensitive"], false) && reads(o.Value.Expr)
	}
	return slices.ContainsFunc(in.Module.Outputs, isExposed) ||
		in.hasArgument(func(_ string, a *hclsyntax.Attribute) bool { return a.Name == "for_each" && reads(a.Expr) })
}

// hasArgument searches the arguments of the root module at any depth. block is the type of the top-level block.
func (in *Input) hasArgument(matches func(block string, a *hclsyntax.Attribute) bool) bool {
	found := false
	for _, file := range in.Module.Files {
		for _, b := range file.Blocks {
			_ = hclsyntax.VisitAll(b.Body, func(node hclsyntax.Node) hcl.Diagnostics { // the callback returns none
				a, isArgument := node.(*hclsyntax.Attribute)
				found = found || isArgument && matches(b.Type, a)
				return nil
			})
		}
	}
	return found
}

// isReferenceTo reports whether a reference begins with root.name, or with root["name"].
func isReferenceTo(read hcl.Traversal, root, name string) bool {
	if len(read) < 2 || read.RootName() != root {
		return false
	}
	switch step := read[1].(type) {
	case hcl.TraverseAttr:
		return step.Name == name
	case hcl.TraverseIndex:
		return step.Key.RawEquals(cty.StringVal(name))
	}
	return false
}
