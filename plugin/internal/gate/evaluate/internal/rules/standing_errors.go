package rules

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A sync is blocked as a whole, so an old fault of one pool would stop the changes of all other clusters.
// This file decides which of these standing errors become warnings. Each rule declares in
// model.Meta.IfStanding whether its errors may.

// downgradeStanding lowers to warnings the errors that the change neither causes, worsens nor runs into.
func downgradeStanding(in Input, groups groupResults, findings []model.Finding) []model.Finding {
	rolled := sync.OnceValue(func() map[model.Reference]bool { return rolledDefinitions(groups) })
	var standing, candidates []*model.Finding
	for i, f := range findings {
		switch classifyError(in.Mgmt, f, rolled) {
		case keepsSeverity:
		case isStanding:
			standing = append(standing, &findings[i])
		case mayBeStanding:
			candidates = append(candidates, &findings[i])
		}
	}
	for _, f := range append(standing, recurringWithoutChange(in, candidates)...) {
		f.Severity = model.Warning
	}
	return findings
}

// errorClass is what is known of a finding before any rule runs again.
type errorClass int

const (
	keepsSeverity errorClass = iota
	isStanding
	// mayBeStanding is lowered if the unchanged manifests get the same error.
	mayBeStanding
)

func classifyError(mgmt management.Cluster, f model.Finding, rolled func() map[model.Reference]bool) errorClass {
	if !isErrorOfObject(f) {
		return keepsSeverity
	}
	ref := f.Object.Reference()
	switch policy := rulesByID()[f.Rule].IfStanding; policy {
	case model.StaysError:
	case model.WarnsUnlessAffected:
		if mgmt.IsUnaffected(ref) && mgmt.Scope.Outcome(ref) != nil {
			return isStanding
		}
	case model.WarnsUnlessCopied:
		if o := mgmt.Scope.Outcome(ref); mgmt.Change.ComparesRevisions() && o != nil && len(o.Desired) <= len(o.Old) {
			return isStanding
		}
	case model.WarnsUnlessWorse, model.WarnsUnlessRolled:
		includesRefusal := slices.ContainsFunc(f.Related, func(r model.Related) bool { return reportsInvalidManifest(r.Rule) })
		runsIntoError := policy == model.WarnsUnlessRolled && rolled()[ref]
		switch {
		case includesRefusal, runsIntoError, mgmt.Base.Find(ref) == nil:
		case f.NoWorseThanBase:
			return isStanding
		default:
			return mayBeStanding
		}
	}
	return keepsSeverity
}

func isErrorOfObject(f model.Finding) bool { return f.Severity == model.Error && f.Object != nil }

func reportsInvalidManifest(rule string) bool {
	return rulesByID()[rule].IfStanding == model.WarnsUnlessAffected
}

// rolledDefinitions returns the objects that define a pool which the change may roll.
func rolledDefinitions(groups groupResults) map[model.Reference]bool {
	out := map[model.Reference]bool{}
	for _, p := range verdict.Join(groups.rollouts, groups.nodePools) {
		if gate.NeedsApproval(*p.Rollout) {
			out[verdict.DefinitionOf(p.Rollout)] = true
		}
	}
	return out
}

// errorKey identifies an error in both runs. Messages quote the offending values, so a fault that gets
// worse has another key. The field is left out, because the index of a list item may shift.
type errorKey struct {
	object                 model.Reference
	rule, subject, message string
}

func keyOf(f model.Finding) errorKey {
	return errorKey{f.Object.Reference(), f.Rule, f.Subject, f.Message}
}

// recurringWithoutChange returns those of the errors that the unchanged manifests get too.
func recurringWithoutChange(in Input, candidates []*model.Finding) (recurring []*model.Finding) {
	if len(candidates) == 0 {
		return nil
	}
	if shortcut.Allowed() {
		in = narrowedTo(in, candidates)
	}
	counts := map[errorKey]int{}
	for _, f := range lists.Filter(runGroups(withoutChange(in)).Findings, isErrorOfObject) {
		counts[keyOf(f)]++
	}
	for _, f := range candidates {
		if key := keyOf(*f); counts[key] > 0 {
			counts[key]--
			recurring = append(recurring, f)
		}
	}
	return recurring
}

// narrowedTo leaves out the groups of rules, the clusters and their pools that have none of the errors. An
// object that names no cluster, such as a template, may serve any of them, so its error keeps them all.
func narrowedTo(in Input, findings []*model.Finding) Input {
	in.Groups = lists.SortedUnique(lists.Map(findings, func(f *model.Finding) string { return rulesByID()[f.Rule].group }))

	needed := map[clusterKey]bool{}
	for _, f := range findings {
		cluster, found := clusterOf(in.Mgmt.Base.Find(f.Object.Reference()))
		if !found {
			return in
		}
		needed[cluster] = true
	}
	isOfOtherCluster := func(o *model.Object) bool {
		cluster, found := clusterOf(o)
		return found && !needed[cluster]
	}
	selects := in.Mgmt.Selects
	in.Mgmt.Selects = func(o *model.Object) bool { return selects(o) && !isOfOtherCluster(o) }
	in.Mgmt.Desired = in.Mgmt.Desired.Without(isOfOtherCluster)
	return in
}

type clusterKey struct{ namespace, name string }

func clusterOf(o *model.Object) (_ clusterKey, found bool) {
	switch o.Kind {
	case model.ClusterKind.Kind, manifest.HostedCluster.Kind:
		return clusterKey{o.Namespace, o.Name}, true
	case model.NodePoolKind.Kind, "MachineDeployment", "MachinePool":
		name := o.Find("spec", "clusterName").Text()
		return clusterKey{o.Namespace, name}, name != ""
	}
	return clusterKey{}, false
}

// withoutChange returns the input of a sync that applies each existing object as it already is.
func withoutChange(in Input) Input {
	unchanged := model.NewBuilder()
	for _, o := range in.Mgmt.Desired.All() {
		if old := in.Mgmt.Base.Find(o.Reference()); old != nil {
			reapplied := *old // The rules take an object that both sides share as absent from the input.
			unchanged.Add(&reapplied)
		}
	}
	in.Mgmt.Desired = unchanged.Snapshot()
	in.Mgmt.Written = in.Mgmt.Desired
	in.Admission = Admission{CRDs: in.Admission.CRDs}
	in.Deleted = nil
	return in
}
