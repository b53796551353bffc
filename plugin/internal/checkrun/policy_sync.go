package checkrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
)

// WithMachineKinds adds kinds, each written as Kind.group, to those of the setting machineKinds.
func (p Policy) WithMachineKinds(names []string) Policy {
	p.machineKinds = lists.Distinct(slices.Concat(p.machineKinds, lists.Map(names, kinds.ParseKind)))
	return p
}

// tightenedBy returns the policy of a preflight's Job with those limits of the checked revision that are stricter.
// Any commit can edit them, so none may loosen the Job's own limits.
func (p Policy) tightenedBy(revision *config.Loaded) Policy {
	p.options.Limits.MaxMachines = lowerLimit(p.options.Limits.MaxMachines, revision.MaxMachines)
	p.options.Topology.MaxMinorSkew = lowerLimit(p.options.Topology.MaxMinorSkew, revision.MaxMinorSkew)
	p.options.GateScaleDown = p.options.GateScaleDown || settings.Enabled(revision.GateScaleDown)
	return p
}

// lowerLimit compares two limits, of which nil is unlimited.
func lowerLimit(a, b *int) *int {
	if a == nil || b != nil && *b < *a {
		return b
	}
	return a
}
