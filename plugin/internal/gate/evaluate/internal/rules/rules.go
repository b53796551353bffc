// Package rules runs the rules in checks on the base and the desired state of one management
// cluster, and gives each pool its first verdict.
package rules

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Groups limits the groups of rules that run. Empty means all.
type Groups []string

// Has reports whether a group runs.
func (g Groups) Has(group string) bool { return len(g) == 0 || slices.Contains(g, group) }

// Config is what the user chose. See evaluate.Options for its fields.
type Config struct {
	Settings     topology.Settings
	Groups       Groups
	Now          time.Time
	NowGiven     bool
	BaseUnknown  bool
	MachineKinds kinds.Set
}

// Admission is what the API server says about the change.
type Admission struct {
	// Rejected are its refusals, and Warnings everything else that it reports.
	Rejected []model.Finding
	Warnings model.Result
	// CRDs are the definitions given with --crds.
	CRDs []*model.Object
	// IsFalseRefusal recognizes a refusal that exists only because the input has just a part of the
	// object. It may be nil.
	IsFalseRefusal func(model.Finding) bool
}

// Input is what the rules are told. Only Mgmt and Config are required.
type Input struct {
	Mgmt management.Cluster
	Config
	Admission Admission
	// Admitted are the objects whose refusals the user has accepted as mistaken. Their pools are judged as
	// if the cluster took the edit.
	Admitted map[model.Reference]bool
	// Deleted are the classes, templates, Secrets, hosts and IP pools that the change deletes.
	Deleted []*model.Object
	// Renamed reports whether the delivery tool creates an object of the base under a new name.
	Renamed func(base *model.Snapshot, o *model.Object) bool
	// Resize corrects the number of machines in a verdict.
	Resize func(*rollout.Rollout)
}

// Output has the verdicts (whether each pool rolls) and findings of the rules.
type Output struct {
	Clusters []upgrade.Judged
	Pools    []verdict.Pool
	// Ambiguous are the objects whose errors became warnings, because the base defines them several
	// times, and the errors may be about the wrong definition. Their pools must not pass as unchanged.
	Ambiguous []*apply.Outcome
	model.Result
}

// Run gives each pool the verdict that follows from comparing the base with the desired state.
// What Flux or Argo CD prunes or recreates is added later.
func Run(in Input) Output {
	mgmt := in.Mgmt
	groups := runGroups(in)

	result := groups.Result
	if in.Groups.Has("nodepool") {
		result.Merge(removedPullSecrets(mgmt, in.Deleted))
	}
	result.Merge(in.Admission.Warnings)
	if in.Admission.IsFalseRefusal != nil {
		result.Findings = slices.DeleteFunc(result.Findings, in.Admission.IsFalseRefusal)
	}
	repairs := findRepairs(mgmt)
	result.Merge(parseProblems(mgmt, repairs))

	// An error refuses its Cluster, so the severities must be final before the verdicts are.
	findings := model.WithoutPlaceholders(result.Findings, mgmt.Desired.All())
	findings, ambiguous := downgradeAmbiguous(mgmt, downgradeStanding(in, groups, findings))
	result.Findings = downgradeUncertainSecrets(mgmt, findings)

	// Combine each Cluster's upgrade plan with its template changes, so that a pool has one verdict.
	rollouts := verdict.Decide(groups.clusters, groups.rollouts, in.withoutAdmitted(result.Findings))
	rollout.Extend(rollouts, in.Settings.Gates, mgmt.Desired, mgmt.Base)
	pools := verdict.Join(rollouts, groups.nodePools, mgmt.Desired, mgmt.Base)
	if in.BaseUnknown {
		markUnknown(pools)
	}
	out := Output{Clusters: groups.clusters, Pools: pools, Ambiguous: ambiguous, Result: result}
	return withRepairsUnknown(mgmt, in.MachineKinds, repairs, withoutOverlaidRefusals(mgmt, out))
}

// withoutAdmitted returns the findings that can refuse their object.
func (in Input) withoutAdmitted(findings []model.Finding) []model.Finding {
	if len(in.Admitted) == 0 {
		return findings
	}
	return lists.Filter(findings, func(f model.Finding) bool { return f.Object == nil || !in.Admitted[f.Object.Reference()] })
}

// markUnknown makes the verdicts unknown of pools that look new only because there is no base.
func markUnknown(pools []verdict.Pool) {
	for _, p := range pools {
		if p.Rolls == rollout.No {
			p.Revise(verdict.Revision{Rolls: rollout.Unknown, How: p.How, Reason: wording.Unstored("there is no base to compare with")})
		}
	}
}

// parseProblems reports repeated keys in both states, and what could not be read of the base.
// A key that the change repairs is not reported.
func parseProblems(mgmt management.Cluster, repairs []repair) model.Result {
	found := duplicateKeys(mgmt.Desired, mgmt.ShouldReport)
	if mgmt.Base != nil {
		found.Merge(duplicateKeys(mgmt.Base, func(o *model.Object) bool {
			return mgmt.ShouldReport(o) && !slices.ContainsFunc(repairs, func(r repair) bool { return r.old == o })
		}))
		found.NotEvaluated = NotEvaluated(mgmt.Base.Problems())
	}
	return found
}

// duplicateKeys reports repeated YAML keys. It skips the objects of other node managers, which no rule validates.
func duplicateKeys(state *model.Snapshot, reports func(*model.Object) bool) model.Result {
	var objects []*model.Object
	for _, o := range state.All() {
		if len(o.Duplicates) == 0 {
			continue
		}
		if reports(o) && kinds.RoleOf(o.GroupKind()) != kinds.NodeManager {
			objects = append(objects, o)
		}
	}
	return model.Result{Findings: model.DuplicateKeyFindings(objects)}
}

// NotEvaluated turns failed reads into notes for a report, whether or not a gate is set. The Evidence
// of a problem names the purpose of the read, and becomes the note's ID.
func NotEvaluated(missing []model.Problem) []model.NotEvaluated {
	var out []model.NotEvaluated
	for _, p := range missing {
		// Hosts and IP pools matter only to a pool that rolls, so their rule adds that note itself.
		if p.Evidence != "" && p.Evidence != capacity.NoteID {
			out = append(out, model.NotEvaluated{ID: p.Evidence, Because: p.Message, How: p.How})
		}
	}
	return out
}
