package explainrun

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Upgrade is a planned change of a controller's release.
type Upgrade struct {
	Controller *provider.Controller
	To         version.Version
}

// addInstallations reads the objects that show the controllers' versions: the Deployments of a default
// installation, and clusterctl's inventory. If access is refused, a version stays unknown.
func (v *view) addInstallations(ctx context.Context, c *source.Cluster) error {
	if len(v.Upgrades) == 0 {
		return nil
	}
	inventory, err := live.Providers(ctx, c)
	if err != nil {
		return err
	}
	v.snapshot = v.snapshot.With(inventory.Snapshot().All()...)
	wanted := lists.FlatMap(v.Upgrades, func(u Upgrade) []model.Reference { return install.DefaultObjects(u.Controller) })
	return v.addObjects(ctx, c, lists.Filter(wanted, func(r model.Reference) bool { return r.GroupKind == install.DeploymentKind }))
}

// assessUpgrades applies the advisories (known rollouts of controller releases) to the selected pools.
func (v *view) assessUpgrades() advisory.Assessment {
	return advisory.Assess(advisory.Input{
		Changes: lists.Map(v.Upgrades, v.plannedChange), Existing: v.snapshot, Complete: true, Parameters: v.Parameters,
		// Skip the pools that the selection left out, and those of other shards.
		Selects: func(o *model.Object) bool { return !v.excluded[o] && v.shardFilter.includes(o) && !isCluster(o) },
	})
}

func (v *view) addUpgradeFindings() {
	if len(v.Upgrades) == 0 {
		return
	}
	byPool := v.assessUpgrades().PoolFindings()
	for _, p := range v.records() {
		p.result.Findings = append(p.result.Findings, asErrors(byPool[p.Object])...)
		p.result.Sort()
	}
}

// upgradeResult is what the upgrades would do to the chosen pools as a whole.
func (v *view) upgradeResult() model.Result {
	if len(v.Upgrades) == 0 {
		return model.Result{}
	}
	result := v.assessUpgrades().Result()
	result.Findings = asErrors(result.Findings)
	return result
}

// asErrors raises the warnings of matching advisories to errors, as explain has no gate that would fail.
func asErrors(findings []model.Finding) []model.Finding {
	for i, f := range findings {
		if f.Rule == advisory.AdvisoryRule && f.Severity == model.Warning {
			findings[i].Severity = model.Error
		}
	}
	return findings
}

// isCluster matches a Cluster, which advisories report in place of pools that are not created yet.
func isCluster(o *model.Object) bool { return o.Kind == "Cluster" }

// plannedChange describes an upgrade, starting from the detected release or the one that the user gave.
func (v *view) plannedChange(u Upgrade) advisory.Change {
	var from version.Version
	running := advisory.Running(u.Controller, v.snapshot.All())
	if running != nil {
		from = running.Version
	}
	if v.Controllers != "" && slices.Contains(provider.ControllersCalled("cluster-api"), u.Controller) {
		from = version.ParseOrZero(v.Controllers)
	}
	return advisory.Planned(u.Controller, running, from, u.To)
}
