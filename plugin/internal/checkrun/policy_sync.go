package checkrun

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// WithMachineKinds adds kinds, each written as Kind.group, to those of the setting machineKinds.
func (p Policy) WithMachineKinds(names []string) Policy {
	p.machineKinds = lists.Distinct(slices.Concat(p.machineKinds, lists.Map(names, kinds.ParseKind)))
	return p
}

// tightenedBy returns the policy of a preflight's Job with those settings of the checked revision that are stricter.
// Any commit can edit them, so none may loosen the Job's own limits. The notes name the kinds that are left out.
func (p Policy) tightenedBy(ctx context.Context, revision *config.Loaded, plan *hooks.Plan, cluster *source.Cluster) (Policy, []model.NotEvaluated, error) {
	p.options.Limits.MaxMachines = lowerLimit(p.options.Limits.MaxMachines, revision.MaxMachines)
	p.options.Topology.MaxMinorSkew = lowerLimit(p.options.Topology.MaxMinorSkew, revision.MaxMinorSkew)
	p.options.GateScaleDown = p.options.GateScaleDown || settings.Enabled(revision.GateScaleDown)

	// Only kinds of unknown purpose count. Listing another, such as ConfigMap, would replace the rules for it.
	listed := lists.Map(revision.MachineKinds, kinds.ParseKind)
	var notes []model.NotEvaluated
	for _, name := range plan.CustomKinds() {
		link := kinds.ParseKind(name)
		gk := model.GroupKind{Group: link.Group, Kind: link.Kind}
		if !kinds.AnyHasKind(listed, gk) || kinds.AnyHasKind(p.machineKinds, gk) {
			continue
		}
		reading, err := cluster.FollowAll(ctx, lists.Map(plan.Desired().List(gk, ""), (*model.Object).Reference), "")
		if err != nil {
			return Policy{}, nil, err
		}
		if _, isRefused := live.Refusal(reading.Snapshot(), gk); !isRefused { // A kind that cannot be read would block every sync.
			p = p.WithMachineKinds([]string{name})
			continue
		}
		notes = append(notes, model.NotEvaluated{
			ID:      evidence.PreflightSettings,
			Because: "the setting machineKinds lists " + name + ", which the Job's role cannot read",
			How:     "repeat preflight init with --overwrite, and push the new Job and its role",
		})
	}
	return p, notes, nil
}

// lowerLimit compares two limits, of which nil is unlimited.
func lowerLimit(a, b *int) *int {
	if a == nil || b != nil && *b < *a {
		return b
	}
	return a
}
