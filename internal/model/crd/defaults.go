package crd

import (
	"slices"

	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Default returns the object with the defaults of its schema applied. It returns the same object if no
// default is missing.
func (s *Schema) Default(o *model.Object) *model.Object {
	if !mayLackDefault(o.Value, s.defaults) {
		return o
	}
	data, ok := Unstructured(o)
	if !ok {
		return o
	}
	defaulting.Default(data, s.defaults)
	return WithSpec(o, data["spec"])
}

// mayLackDefault is a quick test that spares most objects the conversion to unstructured data.
func mayLackDefault(v model.Value, s *structural.Structural) bool {
	switch {
	case s == nil:
		return false
	case !v.Exists():
		return s.Default.Object != nil
	}
	for key, field := range s.Properties {
		if mayLackDefault(v.Find(key), &field) {
			return true
		}
	}
	if s.AdditionalProperties != nil && !v.Blank() {
		return true
	}
	return slices.ContainsFunc(v.Items(), func(item model.Value) bool { return mayLackDefault(item, s.Items) })
}

// onlyDefaults keeps the branches of a schema that lead to a default.
func onlyDefaults(s *structural.Structural) *structural.Structural {
	if s == nil {
		return nil
	}
	out := &structural.Structural{Generic: s.Generic, Items: onlyDefaults(s.Items), Properties: map[string]structural.Structural{}}
	for key, field := range s.Properties {
		if kept := onlyDefaults(&field); kept != nil {
			out.Properties[key] = *kept
		}
	}
	if more := s.AdditionalProperties; more != nil && onlyDefaults(more.Structural) != nil {
		out.AdditionalProperties = more
	}
	if out.Default.Object == nil && out.Items == nil && out.AdditionalProperties == nil && len(out.Properties) == 0 {
		return nil
	}
	return out
}
