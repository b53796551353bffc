package rules

import (
	"slices"
	"sync"

	poolmanifest "github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// groupResults are the results of the groups of rules (topology, machinepool, nodepool), each in its own form.
type groupResults struct {
	clusters  []upgrade.Judged
	rollouts  []rollout.Rollout
	nodePools []predict.Change
	model.Result
}

// groupedRule is a rule with the group that runs it. The rules about YAML syntax have no group.
type groupedRule struct {
	model.Meta
	group string
}

var rulesByID = sync.OnceValue(func() map[string]groupedRule {
	byID := map[string]groupedRule{}
	for group, rules := range map[string][]model.Meta{
		"topology":    slices.Concat(model.Metas(topology.Rules()), model.Metas(rollout.Rules())),
		"machinepool": model.Metas(poolmanifest.Rules()),
		"nodepool":    slices.Concat(model.Metas(predict.Rules()), model.Metas(hazards.ManifestRules())),
		"":            model.ConfigRules(),
	} {
		for _, rule := range rules {
			byID[rule.ID] = groupedRule{rule, group}
		}
	}
	return byID
})

// RefuserOf returns who rejects an edit for which a rule reports an error.
func RefuserOf(rule string) model.Refuser { return rulesByID()[rule].RefusedBy }

// BeforeDowngrade returns a finding as an error, if it may be a refusal that was lowered because the base had it.
// If a rule never lowers a refusal by admission, its warnings are about something else, such as a failure
// domain that is listed twice.
func BeforeDowngrade(f model.Finding) model.Finding {
	rule := rulesByID()[f.Rule]
	if rule.RefusedBy != model.RefusedByAdmission || rule.IfStanding != model.StaysError { // The rule may have lowered a refusal.
		f.Severity = model.Error
	}
	return f
}

// runGroups runs the selected groups of rules on the base and desired state of one management cluster.
func runGroups(in Input) groupResults {
	mgmt := in.Mgmt
	var out groupResults
	var found model.Result

	if in.Groups.Has("topology") {
		out.clusters, found = evaluateTopologies(mgmt, in.Config, in.Admission.CRDs)
		liftRefusals(out.clusters, in.Admitted)
		out.Merge(found)
		out.rollouts, found = evaluateRollouts(in, out.clusters)
		out.Merge(found)
	}
	if in.Groups.Has("machinepool") {
		found = poolmanifest.Evaluate(&poolmanifest.Input{New: mgmt.Desired, Base: mgmt.Base, Clock: in.Now, ClockKnown: in.NowGiven})
		out.Merge(mgmt.OnlyReported(found, mgmt.Desired))
	}
	if in.Groups.Has("nodepool") {
		out.nodePools, found = evaluateNodePools(in)
		out.Merge(found)
		out.Merge(checkNodePoolManifests(mgmt, in.Now))
	}

	out.Findings = rollout.Join(out.Findings) // Two rules may report the same refused field.
	return out
}

// evaluateTopologies checks the version changes of each Cluster with a topology, and returns whether it
// is admitted.
func evaluateTopologies(mgmt management.Cluster, config Config, crds []*model.Object) ([]upgrade.Judged, model.Result) {
	in := topology.Input{Settings: config.Settings, New: mgmt.Desired, Base: mgmt.Base, Live: mgmt.Change.Live, BaseUnknown: config.BaseUnknown}
	// The CRDs are installed already, so they belong to the base if there is one.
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
		// A Cluster outside the input is affected if its ClusterClass changes. Those are checked on request.
		if c.Reported() || mgmt.IncludeAffected {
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

// liftRefusals lets the upgrade plans of the admitted Clusters count.
func liftRefusals(clusters []upgrade.Judged, admitted map[model.Reference]bool) {
	for i := range clusters {
		if c := &clusters[i]; c.Refused && admitted[c.New.Reference()] {
			c.Refused, c.Stuck, c.NextEdits = false, "", nil
		}
	}
}

// withCRDs adds the CRDs that a snapshot lacks. The CRD of Clusters shows whether pools can pin their own version.
func withCRDs(state *model.Snapshot, crds []*model.Object) *model.Snapshot {
	missing := lists.Filter(crds, func(o *model.Object) bool { return state.Find(o.Reference()) == nil })
	if len(missing) == 0 {
		return state
	}
	return state.With(missing...)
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
		CRDs:     in.Admission.CRDs,
		Admitted: in.Admitted,
		Removed:  lists.Filter(mgmt.Scope.RemovedPools, mgmt.ShouldReport),
		Gone:     in.Deleted,
		Now:      in.Now,
		Gates:    in.Settings.Gates,
		Pins:     pinsAreHonored(clusters, in.Settings),
		Selects:  mgmt.NeedsVerdict,
		Resize:   in.Resize,
		Renamed:  func(o *model.Object) bool { return in.Renamed != nil && in.Renamed(mgmt.Base, o) },
		Steps:    func(cluster *model.Object) []plan.Step { return steps[cluster] },
		Refused:  func(cluster *model.Object) bool { return refused[cluster] },

		HasHiddenValues: mgmt.HasHiddenValues,
	})
}

// pinsAreHonored reports whether a worker pool in a topology can have its own Kubernetes version (a pin).
// That depends on the build of Cluster API, called the profile. Released builds ignore pins.
//
// A profile that was detected for a Cluster overrides the user's setting. If Clusters differ, the answer is
// true. That hides no rollout, because the upgrade plan of a Cluster that ignores pins still lists its pools.
func pinsAreHonored(clusters []upgrade.Judged, settings topology.Settings) bool {
	if len(clusters) == 0 {
		return settings.Profile != topology.Released
	}
	return slices.ContainsFunc(clusters, func(c upgrade.Judged) bool { return c.Profile != topology.Released })
}
