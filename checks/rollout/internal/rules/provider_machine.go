package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// toProviderMachine converts a spec to the form that the providers' data files are evaluated against.
func toProviderMachine(spec *compare.MachineSpec) *provider.NewMachine {
	return &provider.NewMachine{
		Version:        spec.Version,
		Owner:          spec.Owner.Kind,
		Bootstrap:      machinePart(spec.Bootstrap),
		Infrastructure: machinePart(spec.Infrastructure),
		Cluster:        machinePart(spec.Cluster),
		Arguments:      spec.Arguments(),
	}
}

func machinePart(part compare.Part) provider.MachinePart {
	out := provider.MachinePart{Kind: part.Kind}
	if part.Known() {
		out.Read = part.Field
	}
	if part.Manifest != nil {
		out.Name = part.Manifest.Name
	}
	return out
}
