// Package rules asks the rules in checks about the two sides of one management cluster, and
// gives each pool its first verdict.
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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Groups limits the groups of rules that run. Empty means all.
type Groups []string

// Has reports whether a group runs.
func (g Groups) Has(group string) bool { return len(g) == 0 || slices.Contains(g, group) }

// Config is what the user chose. Its fields are those of evaluate.Options.
type Config struct {
	Settings    topology.Settings
	Groups      Groups
	Now         time.Time
	NowGiven    bool
	BaseUnknown bool
}

// Admission is what the API server says about the change.
type Admission struct {
	// Rejected is what it refuses, and Warnings is all else that it says.
	Rejected []model.Finding
	Warnings model.Result
	// CRDs are those of --crds.
	CRDs []*model.Object
	// Unfounded tells the refusals of objects that the input has only in part. It may be nil.
	Unfounded func(model.Finding) bool
}

// Input is what the rules are told. Only Sides and Config are required.
type Input struct {
	Sides scope.Sides
	Config
	Admission Admission
	// Gone are the classes, templates, Secrets, hosts and IP pools that the change deletes.
	Gone []*model.Object
	// Renamed reports whether delivery creates an object of the base under a new name.
	Renamed func(base *model.Snapshot, o *model.Object) bool
	// Resize is that of rollout.Input.
	Resize func(*rollout.Rollout)
}

// Answer is what the rules say.
type Answer struct {
	Clusters []upgrade.Judged
	Pools    []verdict.Pool
	// Ambiguous are the objects whose errors became warnings, because they may be about the wrong
	// one of the base's definitions. Their pools must not pass as unchanged.
	Ambiguous []*apply.Outcome
	model.Result
}

// Run gives each pool the verdict that follows from the two sides alone.
func Run(in Input) Answer {
	sides := in.Sides
	said := askGroups(in)

	found := said.Result
	found.Merge(in.Admission.Warnings)
	if in.Admission.Unfounded != nil {
		found.Findings = slices.DeleteFunc(found.Findings, in.Admission.Unfounded)
	}
	found.Merge(readingFaults(sides))

	// An error refuses its Cluster, so the severities must be final before the verdicts are.
	findings := model.WithoutPlaceholders(found.Findings, sides.Desired.All())
	findings, ambiguous := downgradePreexisting(sides, findings)
	found.Findings = downgradeUncertainSecrets(sides, findings)

	rollouts := verdict.Decide(said.clusters, said.rollouts, found.Findings)
	rollout.Extend(rollouts, in.Settings.Gates, sides.Desired, sides.Base)
	pools := verdict.Join(rollouts, said.nodePools, sides.Desired, sides.Base)
	if in.BaseUnknown {
		markUnknown(pools)
	}
	return Answer{Clusters: said.clusters, Pools: pools, Ambiguous: ambiguous, Result: found}
}

// markUnknown is for pools that look new only because there is no base.
func markUnknown(pools []verdict.Pool) {
	for _, p := range pools {
		if p.Rolls == rollout.No && !p.IsNodePool() {
			p.Revise(verdict.Revision{Rolls: rollout.Unknown, How: p.How, Reason: "nobody said what exists"})
		}
	}
}

// readingFaults reports repeated keys on both sides, and what could not be read of the base.
func readingFaults(sides scope.Sides) model.Result {
	found := duplicateKeys(sides.Desired, sides.Reports)
	if sides.Base != nil {
		found.Merge(duplicateKeys(sides.Base, sides.Reports))
		found.NotEvaluated = NotEvaluated(sides.Base.Problems())
	}
	return found
}

// duplicateKeys leaves out node managers, which are only named in the report.
func duplicateKeys(side *model.Snapshot, reports func(*model.Object) bool) model.Result {
	var objects []*model.Object
	for _, o := range side.All() {
		if len(o.Duplicates) == 0 {
			continue
		}
		if reports(o) && kinds.RoleOf(o.GroupKind()) != kinds.NodeManager {
			objects = append(objects, o)
		}
	}
	return model.Result{Findings: model.DuplicateKeys(objects)}
}

// NotEvaluated lists missing evidence in a report, whether or not a gate is set.
func NotEvaluated(missing []model.Problem) []model.NotEvaluated {
	var out []model.NotEvaluated
	for _, p := range missing {
		// Hosts and IP pools matter only to a pool that rolls, which its rule knows.
		if p.Evidence != "" && p.Evidence != capacity.Evidence {
			out = append(out, model.NotEvaluated{ID: p.Evidence, Because: p.Message, How: p.How})
		}
	}
	return out
}
