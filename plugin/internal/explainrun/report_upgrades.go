package explainrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
)

// Upgrade is a planned change of a controller's release.
type Upgrade struct {
	Controller *provider.Controller
	To         version.Version
}

// assessUpgrades applies the advisories (known rollouts of controller releases) to the selected pools.
func assessUpgrades(req *Request, sc scope) advisory.Assessment {
	return advisory.Assess(advisory.Input{
		Changes:    lists.Map(req.Upgrades, func(u Upgrade) advisory.Change { return plannedChange(req, sc.snapshot, u) }),
		Existing:   sc.snapshot,
		Complete:   true,
		Parameters: req.Parameters,
		Selects:    func(o *model.Object) bool { return sc.covers(o) && !isCluster(o) },
	})
}

// addUpgradeFindings adds to the findings of each pool what the planned upgrades would do to it.
func addUpgradeFindings(req *Request, explained explanation) {
	if len(req.Upgrades) == 0 {
		return
	}
	byPool := assessUpgrades(req, explained.scope).PoolFindings()
	for _, p := range explained.records() {
		p.result.Findings = append(p.result.Findings, asErrors(byPool[p.Object])...)
		p.result.Sort()
	}
}

// upgradeResult returns the findings and notes about the planned upgrades that concern no single pool.
func upgradeResult(req *Request, sc scope) model.Result {
	if len(req.Upgrades) == 0 {
		return model.Result{}
	}
	result := assessUpgrades(req, sc).Result()
	result.Findings = asErrors(result.Findings)
	return result
}

// newerControllerNotes says if an explained pool has a controller that is newer than the plugin knows.
func newerControllerNotes(explained explanation) []model.NotEvaluated {
	snapshot := explained.scope.snapshot
	poolKinds := func() []string {
		return advisory.KindsOfPools(lists.Map(explained.records(), func(r poolRecord) *model.Object { return r.Object }), snapshot)
	}
	return advisory.NewerControllers(snapshot.All(), poolKinds, nil)
}

// asErrors raises the warnings of matching advisories and of lost edits to errors, because only errors make explain
// exit with 1 by default.
func asErrors(findings []model.Finding) []model.Finding {
	for i, f := range findings {
		if (f.Rule == advisory.AdvisoryRule || f.Rule == advisory.LostEditRule) && f.Severity == model.Warning {
			findings[i].Severity = model.Error
		}
	}
	return findings
}

// isCluster matches a Cluster, which advisories report in place of pools that are not created yet.
func isCluster(o *model.Object) bool { return o.Kind == "Cluster" }

// plannedChange describes an upgrade, starting from the detected release or the one that the user gave.
func plannedChange(req *Request, s *model.Snapshot, u Upgrade) advisory.Change {
	var from version.Version
	running := advisory.Running(u.Controller, s.All())
	if running != nil {
		from = running.Version
	}
	if req.Controllers != "" && slices.Contains(provider.ControllersCalled("cluster-api"), u.Controller) {
		from = version.ParseOrZero(req.Controllers)
	}
	return advisory.Planned(u.Controller, running, from, u.To)
}
