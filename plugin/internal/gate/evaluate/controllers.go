package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/rules"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/snapshot"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// controllerEffects is what the changed controllers, such as Cluster API, do to the pools.
type controllerEffects struct {
	pools      []verdict.Pool
	assessment advisory.Assessment
	result     model.Result
}

// withControllerChanges adds what an upgraded controller does to pools that may not change themselves.
func withControllerChanges(mgmt management.Cluster, sizes *size.Reader, pools []verdict.Pool, config rules.Config) controllerEffects {
	out := controllerEffects{pools: pools}
	if config.Groups.Has("topology") {
		out.result = mgmt.OnlyReported(advisory.Unserved(mgmt.Base, mgmt.Desired), mgmt.Desired)
	}

	evaluatesPools := config.Groups.Has("topology") || config.Groups.Has("nodepool")
	if mgmt.Base == nil || !evaluatesPools {
		return out
	}
	out.result.Merge(model.Result{NotEvaluated: advisory.Uncompared(mgmt.Base.All(), mgmt.Desired.All())})
	changes := advisory.Changes(mgmt.Base.All(), mgmt.Desired.All(), mgmt.SyncPlan.Deleted()...)
	if len(changes) > 0 && baseIsSnapshotOrDump(mgmt) {
		var notes []model.NotEvaluated
		changes, notes = advisory.WithoutAssumedDefaults(changes)
		out.result.Merge(model.Result{NotEvaluated: notes})
	}
	if len(changes) == 0 {
		return out
	}

	out.assessment = advisory.Assess(advisory.Input{
		Changes:    changes,
		Existing:   mgmt.Existing(),
		Desired:    mgmt.Desired,
		Complete:   mgmt.Change.Live && mgmt.BaseIsComplete,
		Selects:    mgmt.NeedsVerdict,
		AdjustSize: sizes.Resize,
		Gates:      config.Settings.Gates,
		Parameters: nodepool.Parameters{Now: config.Now},
	})
	out.result.Merge(out.assessment.Result())
	out.pools = withUpgrades(pools, out.assessment.Verdicts())
	return out
}

// baseIsSnapshotOrDump reports whether the base has pools or clusters that were saved by the snapshot
// command or from a cluster. Such files hold only selected kinds.
func baseIsSnapshotOrDump(mgmt management.Cluster) bool {
	if mgmt.Change.Live || mgmt.Change.ComparesRevisions() {
		return false
	}
	return slices.ContainsFunc(mgmt.Base.All(), func(o *model.Object) bool {
		return kinds.DescribesMachines(o.GroupKind()) && (snapshot.IsStored(o) || management.CameFromAPIServer(o))
	})
}

func withUpgrades(pools []verdict.Pool, upgrades []rollout.Rollout) []verdict.Pool {
	index := map[verdict.Key]verdict.Pool{}
	for _, p := range pools {
		index[verdict.KeyOf(p.Rollout)] = p
	}
	for _, upgraded := range upgrades {
		key := verdict.KeyOf(&upgraded)
		if _, hasVerdict := index[key]; !hasVerdict {
			index[key] = unchangedPool(upgraded)
			pools = append(pools, index[key])
		}
		advisory.Amend(index[key], upgraded)
	}
	verdict.Sort(pools)
	return pools
}

// unchangedPool returns a "does not roll" verdict for a pool that only an upgrade affects, to merge the
// upgrade into.
func unchangedPool(upgraded rollout.Rollout) verdict.Pool {
	if upgraded.Kind == manifest.NodePool.Kind {
		return verdict.OfNodePool(predict.Change{
			Namespace: upgraded.Namespace, Name: upgraded.Name, Change: "unchanged", Rolls: nodepool.No, Machines: upgraded.Machines,
		})
	}
	unchanged := advisory.WithoutUpgrade(upgraded)
	return verdict.Of(&unchanged)
}

// dispositionOf says whether and why the change of an object passes. For an object that installs a
// controller or holds its settings, the advisories about upgrades decide.
func dispositionOf(c *objectChange, controllers advisory.Assessment) (Disposition, string) {
	// Only the change of a controller that would otherwise pass (NoEffect, or Outside of the gate's
	// concern) is decided anew.
	disposition, reason := c.disposition()
	if disposition != NoEffect && disposition != Outside {
		return disposition, reason
	}
	ref := c.object().Reference()
	if why := controllers.WhyVerdictNeeded(ref); why != "" {
		return Unaccounted, why
	}
	if controllers.Rolls(ref) {
		return Evaluated, "this change of the controller is known to replace machines, so the report shows a result for each affected pool"
	}
	if c.action != updated || !install.InstallsController(c.object()) {
		return disposition, reason
	}
	return NoEffect, "it is a controller, and no advisory says that this change replaces machines"
}
