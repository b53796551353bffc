package rules

import (
	"slices"
	"time"

	poolmanifest "github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// groupResults are the results of the groups of rules (topology, machinepool, nodepool), each in its own form.
type groupResults struct {
	clusters  []upgrade.Judged
	rollouts  []rollout.Rollout
	nodePools []predict.Change
	model.Result
}

// runGroups runs the selected groups of rules on the base and desired state of one management cluster.
func runGroups(in Input) groupResults {
	mgmt := in.Mgmt
	var out groupResults
	var found model.Result

	if in.Groups.Has("topology") {
		out.clusters, found = evaluateTopologies(mgmt, in.Config, in.Admission.CRDs)
		out.Merge(found)
		out.rollouts, found = evaluateRollouts(in, out.clusters)
		out.Merge(found)
	}
	if in.Groups.Has("machinepool") {
		found = poolmanifest.Evaluate(&poolmanifest.Input{New: mgmt.Desired, Base: mgmt.Base, Clock: in.Now, ClockKnown: in.NowGiven})
		out.Merge(mgmt.OnlyReported(found, mgmt.Desired))
	}
	if in.Groups.Has("nodepool") {
		out.nodePools, found = evaluateNodePools(mgmt, in.Admission.Rejected, in.Now)
		out.Merge(found)
		out.Merge(checkNodePoolManifests(mgmt, in.Now))
	}

	out.Findings = rollout.Join(out.Findings)
	return out
}

// evaluateTopologies checks the version changes of each Cluster with a topology, and returns whether it
// is admitted.
func evaluateTopologies(mgmt management.Cluster, config Config, crds []*model.Object) ([]upgrade.Judged, model.Result) {
	in := topology.Input{Settings: config.Settings, New: mgmt.Desired, Base: mgmt.Base, Live: mgmt.Change.Live, BaseUnknown: config.BaseUnknown}
	if in.Base != nil {
		in.Base = withCRDs(in.Base, crds)
	} else {
		in.New = withCRDs(in.New, crds)
	}

	var changes []*topology.Change
	for _, c := range topology.Changes(in) {
		if !mgmt.ShouldReport(c.New.Object) {
			continue
		}
		if mgmt.IncludeAffected || c.Reported() {
			changes = append(changes, c)
		}
	}

	answers, found := topology.EvaluateAll(changes)
	clusters := make([]upgrade.Judged, len(changes))
	for i, answer := range answers {
		clusters[i] = upgrade.Judged{Change: changes[i], Outcome: answer}
	}
	return clusters, found
}

// withCRDs adds the CRDs that a side lacks. The CRD of Clusters shows whether pools can pin their own version.
func withCRDs(side *model.Snapshot, crds []*model.Object) *model.Snapshot {
	missing := lists.Filter(crds, func(o *model.Object) bool { return management.Find(o.Reference(), side) == nil })
	if len(missing) == 0 {
		return side
	}
	return side.With(missing...)
}

// evaluateRollouts decides for each pool of Cluster API whether it rolls, given the upgrade steps of
// its Cluster.
func evaluateRollouts(in Input, clusters []upgrade.Judged) ([]rollout.Rollout, model.Result) {
	refused := map[*model.Object]bool{}
	steps := map[*model.Object][]plan.Step{}
	for _, c := range clusters {
		refused[c.New.Object] = c.Refused
		steps[c.New.Object] = c.Steps()
	}

	mgmt := in.Mgmt
	return rollout.Evaluate(rollout.Input{
		New:      mgmt.Desired,
		Base:     mgmt.Base,
		Whole:    mgmt.BaseIsComplete,
		Rejected: in.Admission.Rejected,
		Removed:  lists.Filter(mgmt.SyncPlan.RemovedPools, mgmt.ShouldReport),
		Gone:     in.Deleted,
		Now:      in.Now,
		Gates:    in.Settings.Gates,
		Pins:     pinsAreHonored(clusters, in.Settings),
		Selects:  mgmt.NeedsVerdict,
		Resize:   in.Resize,
		Renamed:  func(o *model.Object) bool { return in.Renamed != nil && in.Renamed(mgmt.Base, o) },
		Steps:    func(cluster *model.Object) []plan.Step { return steps[cluster] },
		Refused:  func(cluster *model.Object) bool { return refused[cluster] },
	})
}

// pinsAreHonored reports whether a worker pool's own version (its pin) takes effect, which it does not
// under the released rules of Cluster API (the profile Released). A Cluster's profile overrides the
// setting, as it reflects the controller's release and the CRD. If Clusters differ, the upgrade plan
// still rolls the pools whose pins are ignored.
func pinsAreHonored(clusters []upgrade.Judged, settings topology.Settings) bool {
	if len(clusters) == 0 {
		return settings.Profile != topology.Released
	}
	return slices.ContainsFunc(clusters, func(c upgrade.Judged) bool { return c.Profile != topology.Released })
}

func evaluateNodePools(mgmt management.Cluster, rejected []model.Finding, now time.Time) ([]predict.Change, model.Result) {
	all, found := predict.Evaluate(&predict.Input{
		New: mgmt.Desired, Base: mgmt.Base, Whole: mgmt.BaseIsComplete, Rejected: rejected, Parameters: nodepool.Parameters{Now: now},
	})

	var reported []predict.Change
	for _, n := range all {
		if o := mgmt.Latest(verdict.NodePoolOf(n)); o == nil || mgmt.ShouldReport(o) {
			reported = append(reported, n)
		}
	}
	return reported, mgmt.OnlyReported(found, mgmt.Desired, mgmt.Base)
}

// checkNodePoolManifests runs the rules of `explain` that need only manifests. They see the input as it
// is written, without what the base or an API server adds.
func checkNodePoolManifests(mgmt management.Cluster, now time.Time) (found model.Result) {
	if len(mgmt.Written.List(manifest.NodePool, "")) == 0 {
		return found
	}

	// Advice about applying a manifest does not concern a dump that nobody applies.
	written := model.MapObjects(mgmt.Written, func(o *model.Object) *model.Object {
		if isArchived(mgmt, o) {
			return model.AsRead(o)
		}
		return o
	})
	pools := lists.Filter(written.List(manifest.NodePool, ""), mgmt.ShouldReport)

	fleet := nodepool.NewFleet(written, nodepool.Parameters{Now: now})
	for _, o := range pools {
		found.Merge(model.Run(hazards.ManifestRules(), fleet.Pool(o)))
	}
	return found
}

// isArchived reports whether an object was saved from a cluster, and is only kept in git: it does not
// change, and no Flux or Argo CD object applies it.
func isArchived(mgmt management.Cluster, o *model.Object) bool {
	outcome := mgmt.SyncPlan.Outcome(o.Reference())
	return outcome != nil && !outcome.Changes() && o.Origin.Unit == "" && model.IsExport(o)
}
