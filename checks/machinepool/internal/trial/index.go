package trial

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// evalIndex evaluates collection[key]. If a block's for_each is unknown, the collection may have one
// wildcard element, which matches every key. Otherwise an unknown key selects the element that the run
// assumes, if any.
func (s *scope) evalIndex(x *hclsyntax.IndexExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	source, failed := s.evaluate(x.Collection, names)
	key, keyFailed := s.evaluate(x.Key, names)
	failed = slices.Concat(failed, keyFailed)

	if text, isText := AsString(key); isText && hasKey(source, text) {
		return source.GetAttr(text), failed // This also finds a key that is only partly known.
	}
	key = PartialToUnknown(key)
	if !key.IsKnown() {
		if element, found := wildcardElement(source); found {
			return element, failed
		}
		return s.assumedElement(source, x.Key), failed
	}

	v, diags := traverse(source, hcl.Traversal{hcl.TraverseIndex{Key: key, SrcRange: x.SrcRange}})
	return v, slices.Concat(failed, diags)
}

func hasKey(v cty.Value, key string) bool {
	return iterable(v) && v.Type().IsObjectType() && v.Type().HasAttribute(key)
}

// traverse applies attribute and index steps to v. A missing attribute of a simulated object is
// unknown, and not an error.
func traverse(v cty.Value, steps hcl.Traversal) (cty.Value, hcl.Diagnostics) {
	for _, step := range steps {
		if e := exportOf(v); e != nil { // The stand-in for captf_cluster_outputs has every attribute.
			v = e.child(keyOf(step))
			continue
		}

		next, diags := step.TraversalStep(v)
		if !diags.HasErrors() {
			v = next
			continue
		}
		if element, found := wildcardElement(v); found {
			v = element
			continue
		}
		if hasOtherUnknownAttributes(v) && !v.IsNull() {
			return cty.DynamicVal, nil
		}
		return cty.DynamicVal, diags
	}
	return v, nil
}

func keyOf(step hcl.Traverser) cty.Value {
	switch step := step.(type) {
	case hcl.TraverseAttr:
		return cty.StringVal(step.Name)
	case hcl.TraverseIndex:
		return step.Key
	}
	return cty.DynamicVal
}
