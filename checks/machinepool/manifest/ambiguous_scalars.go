package manifest

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// ambiguousScalars reports string fields whose unquoted value YAML reads as another type, such as a
// number. Null counts as unset and is not reported.
func (in *Input) ambiguousScalars() model.Result {
	var out model.Result
	for _, p := range in.indexed().pools {
		out.Findings = append(out.Findings, model.AmbiguousScalarFindings(p.object, withoutUnset(p.stringFields())...)...)
	}
	for _, g := range in.indexed().groups {
		ids := append([]model.Value{g.spec.Get("providerID")}, g.spec.Get("providerIDList").Items()...)
		out.Findings = append(out.Findings, model.AmbiguousScalarFindings(g.object, withoutUnset(ids)...)...)
	}
	for _, o := range listUnambiguous(in.New, wellknown.ClusterAPIGroup, "MachineHealthCheck") {
		out.Findings = append(out.Findings, model.AmbiguousScalarFindings(o, withoutUnset(mapValues(o.Get("spec", "selector", "matchLabels")))...)...)
	}
	return out
}

// stringFields returns the values of a pool that its API type declares as strings.
func (p *pool) stringFields() []model.Value {
	out := []model.Value{p.template.Get("version"), p.template.Get("bootstrap", "dataSecretName")}
	out = append(out, mapValues(p.annotations[0])...)
	out = append(out, mapValues(p.labels)...)
	return append(out, p.failureDomains.Items()...)
}

func mapValues(v model.Value) []model.Value {
	var out []model.Value
	for _, child := range v.Fields() {
		out = append(out, child)
	}
	return out
}

func withoutUnset(list []model.Value) []model.Value {
	out := list[:0]
	for _, v := range list {
		if v.Exists() {
			out = append(out, v)
		}
	}
	return out
}
