package manifest

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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
	for _, o := range in.New.ListUnambiguous(model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "MachineHealthCheck"}) {
		out.Findings = append(out.Findings, model.AmbiguousScalarFindings(o, withoutUnset(o.Get("spec", "selector", "matchLabels").Children())...)...)
	}
	return out
}

// stringFields returns the values of a pool that its API type declares as strings.
func (p *pool) stringFields() []model.Value {
	out := []model.Value{p.template.Get("version"), p.template.Get("bootstrap", "dataSecretName")}
	out = append(out, p.annotations[0].Children()...)
	out = append(out, p.labels.Children()...)
	return append(out, p.failureDomains.Items()...)
}

func withoutUnset(values []model.Value) []model.Value {
	return lists.Filter(values, model.Value.Exists)
}
