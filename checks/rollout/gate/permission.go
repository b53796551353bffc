package gate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A permission is an entry of the setting ignore that names actions, such as scale-down. It suppresses a finding of
// the gate only if it names everything that the change may do to the pool. This file says what that is.

// ActionsOf returns the actions of a verdict that needs an approval. The first is the one that the approval records.
func ActionsOf(r rollout.Rollout) []model.Action {
	switch {
	case r.GatedScaleDown != nil && r.GatedScaleDown.WithRollout:
		return []model.Action{model.ActionReplace, model.ActionScaleDown}
	case r.GatedScaleDown != nil:
		return []model.Action{model.ActionScaleDown}
	case r.How == rollout.Deleted:
		return []model.Action{model.ActionDelete}
	}
	return []model.Action{model.ActionReplace}
}

// DescribePool returns the PoolChange for a finding about these actions on a pool.
func DescribePool(r rollout.Rollout, actions ...model.Action) model.PoolChange {
	change := model.PoolChange{Actions: actions, Kind: r.Kind, IsControlPlane: r.IsControlPlane()}
	if r.IsInTopology() {
		change.Entry = r.Subject()
	} else {
		change.Name, change.Cluster = r.Name, poolCluster(r.Kind, r.Namespace, r.Cluster)
	}
	return change
}

// PoolChange says what the change may do to a pool. It has no actions if no permission may cover the pool.
func (in *Input) PoolChange(r rollout.Rollout) model.PoolChange {
	// Without both versions of the pool, a rollout cannot be told from a scale-down or a deletion.
	lacksOneSide := in.Base == nil || in.UnrenderedUnit != nil && in.UnrenderedUnit(r) != nil
	// A preflight holds an approval back until its window opens, and a permission must not start the rollout earlier.
	approval := in.Approval(r)
	waitsForWindow := approval.Reason == "" && !approval.Opens.IsZero()
	if lacksOneSide || waitsForWindow {
		return model.PoolChange{}
	}

	actions := ActionsOf(r)
	if in.FurtherActions != nil {
		actions = append(actions, in.FurtherActions(r)...)
	}
	change := DescribePool(r, actions...)
	change.Removed = in.removedObject(r)
	before := in.poolBefore(r)
	change.HasMembers = r.HasMembersIn(before.manifest)
	change.Cluster = in.clusterOf(r, before)
	return change
}

// PoolsWithPermission returns the pools that need no approval, because a permission covers their change.
func (in *Input) PoolsWithPermission() []rollout.Rollout {
	return in.coveredByPermission(func(r rollout.Rollout) string {
		if r.Replaces() && in.requiresPermission() {
			return NotAllowedID
		}
		return NotKnownID
	})
}

// coveredByPermission returns the pools whose finding a permission would suppress. ruleOf gives that finding's rule.
func (in *Input) coveredByPermission(ruleOf func(rollout.Rollout) string) []rollout.Rollout {
	pools := slices.Collect(in.causedRollouts)
	if in.Suppress == nil || len(pools) == 0 {
		return nil
	}
	findings := lists.Map(pools, func(r rollout.Rollout) *model.Finding {
		f := in.newFinding(r, "")
		f.Rule, f.Folder, f.Pool = ruleOf(r), r.Folder, in.PoolChange(r)
		return &f
	})
	in.Suppress(findings)

	var covered []rollout.Rollout
	for i, f := range findings {
		if f.Suppressed != nil && f.Suppressed.IsPermission {
			covered = append(covered, pools[i])
		}
	}
	return covered
}

// hasPermissionFor returns a function that reports whether a permission suppresses a rule for a pool.
func (in *Input) hasPermissionFor(rule string) func(rollout.Rollout) bool {
	covered := lists.Set(lists.Map(in.coveredByPermission(func(rollout.Rollout) string { return rule }), keyOf))
	return func(r rollout.Rollout) bool { return covered[keyOf(r)] }
}

// mayExceedLimit reports whether the worst case exceeds --max-machines, without the pools that a permission takes
// out of that limit.
func (in *Input) mayExceedLimit() bool {
	if in.MaxMachines == nil || !in.worstCaseCount().mayExceed(*in.MaxMachines) {
		return false
	}
	counted := *in
	counted.Rollouts = slices.DeleteFunc(slices.Clone(in.Rollouts), in.hasPermissionFor(TooManyID))
	return counted.worstCaseCount().mayExceed(*in.MaxMachines)
}
