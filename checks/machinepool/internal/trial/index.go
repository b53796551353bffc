package trial

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// evalIndex evaluates collection[key]. It finds an element in three cases in which HCL would not:
//
//   - The key is a text with an unknown part, and the collection has a key with the same text.
//   - The collection is a resource with an unknown for_each. One wildcard instance then stands for all keys.
//   - The key is unknown, but this run is one of several that each assume another element.
func (s *scope) evalIndex(x *hclsyntax.IndexExpr, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	collection, collectionDiags := s.evaluate(x.Collection, names)
	key, keyDiags := s.evaluate(x.Key, names)
	diags := slices.Concat(collectionDiags, keyDiags)

	if text, isText := AsString(key); isText && hasKey(collection, text) {
		return collection.GetAttr(text), diags
	}
	key = PartialToUnknown(key)
	if !key.IsKnown() {
		if element, found := wildcardElement(collection); found {
			return element, diags
		}
		return s.assumedElement(collection, x.Key), diags
	}

	v, indexDiags := traverse(collection, hcl.Traversal{hcl.TraverseIndex{Key: key, SrcRange: x.SrcRange}})
	return v, slices.Concat(diags, indexDiags)
}

func hasKey(v cty.Value, key string) bool {
	return iterable(v) && v.Type().IsObjectType() && v.Type().HasAttribute(key)
}

// traverse applies attribute and index steps to v. A missing attribute of a simulated object is
// unknown, and not an error.
func traverse(v cty.Value, steps hcl.Traversal) (cty.Value, hcl.Diagnostics) {
	for _, step := range steps {
		// The schema of var.captf_cluster_outputs is unknown, so its simulated value has every attribute.
		if clusterOutputs := exportOf(v); clusterOutputs != nil {
			v = clusterOutputs.child(keyOf(step))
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
