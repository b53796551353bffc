// Package predict evaluates changes of HyperShift NodePool and HostedCluster manifests: whether
// nodes roll, how and why, what the API refuses, and how far a pool is behind its HostedCluster.
//
// The base is the existing state, with which the manifests are compared. pair.go pairs each NodePool
// and HostedCluster with its object in the base. Each edit then gets an effect, which says whether it rolls
// the pool's nodes and why, and change.go combines the effects into the pool's verdict.
//
// The HyperShift operator rolls nodes when one of two things changes:
//
//   - The ignition payload: the release, the machine configuration, and some fields of the HostedCluster.
//   - The machine template: mostly spec.platform. The existing nodes of an in-place pool ignore it.
//
// It writes both into the pool's workload, which is a MachineDeployment or MachineSet.
//
// # Reconcile errors
//
// The API server accepts some specs that then fail the operator's reconcile, such as one that names a missing
// ConfigMap. While a pool has such an error or is paused, its nodes may run an older spec: see deployed.go.
//
// README.md describes the reconcile errors that can be predicted.
package predict

import (
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// Input is what the rules look at. It must not be copied after its first use.
type Input struct {
	// New has the manifests to evaluate.
	New *model.Snapshot
	// Base has the existing objects. It is nil if there are none.
	Base *model.Snapshot
	// Whole is true if an object that Base lacks is known not to exist.
	Whole bool
	// Rejected lists what the API server refuses by schema or in a dry run: object, field
	// and reason.
	Rejected []model.Finding
	// Admitted are the objects whose refusals the user has accepted as mistaken. Their pools are judged as
	// if the cluster took the edit.
	Admitted map[model.Reference]bool
	// Parameters carry the clock and what the user assumed.
	Parameters nodepool.Parameters

	once  sync.Once
	pools []*pool
}

// Removed is the Change of a pool that only the base has.
const Removed = "removed"

// Change is what happens to one pool.
type Change struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// FormerCluster names the HostedCluster of a removed pool, which has no manifest to read that from.
	FormerCluster string `json:"-"`
	// Folder distinguishes NodePools with the same name in different folders.
	Folder string `json:"folder,omitempty"`
	// Change is "create", "update", "unchanged" or "removed" and is about the
	// NodePool itself; an unchanged pool can roll because of its HostedCluster.
	Change string          `json:"change"`
	Rolls  nodepool.Answer `json:"rolls"`
	// How is Replace, OnDelete, InPlace, TemplateNewNodesOnly, Deleted or none.
	How string `json:"how"`
	// Machines is how many the pool has or asks for; nil when that is not known.
	Machines *int `json:"machines,omitempty"`
	// ScaledDown is how many machines a smaller size removes. That does not count as a rollout.
	ScaledDown int `json:"scaledDown,omitempty"`
	// ScaledUp is how many of Machines the change adds; see rollout.Rollout.
	ScaledUp int `json:"scaledUp,omitempty"`
	// MayRollLate is true if an edit may reach the pool later than its own manifest.
	MayRollLate bool `json:"-"`
	// IsRejected is true if the API server rejects the pool's own manifest, including its size.
	IsRejected bool `json:"-"`
	// Pace is how many machines the rollout takes at once: see rollout.Rollout.
	Pace poolspec.Pace `json:"pace,omitzero"`
	// GatedScaleDown is set if the setting gateScaleDown makes the gate count a lower size as a deletion.
	GatedScaleDown *poolspec.ScaleDown `json:"-"`
	// Inputs are the other objects on which the verdict depends, before or after the change.
	Inputs []model.Reference `json:"-"`
	// Reasons says what makes nodes roll, and what does not although it changes.
	Reasons []string `json:"reasons"`
	// Effects has the edits behind each of the Reasons, with their values and positions.
	Effects []wording.Effect `json:"-"`
	// NewNodeFields are the edited labels and taints, if only Nodes that join later get them.
	NewNodeFields []string `json:"-"`
	// SizeReasons are those of the Reasons that only say that the size is edited.
	SizeReasons []string `json:"-"`
	// Cause is the first reason that determines Rolls. It is empty if nothing rolls.
	Cause string `json:"-"`
	// CauseKey identifies the cause in a baseline: see rollout.Rollout.WhyKey.
	CauseKey string `json:"-"`
	// Field is the edited field behind Cause, empty where no single field is.
	Field string `json:"-"`
	// Unpruned is true if Argo CD is expected to leave the removed pool running: see rollout.Rollout.
	Unpruned bool `json:"-"`
	// Allowed is the reason given in an approval of the rollout.
	Allowed string `json:"allowed,omitempty"`
	// Upgrade identifies the controller changes that may roll the pool: see rollout.Rollout.
	Upgrade string `json:"-"`
	// Forecast lists the reconciles that would apply the change. It is nil if Base lacks the pool's
	// status.
	Forecast *nodepool.Forecast `json:"forecast,omitempty"`
}

// Rules lists the rules in the order of the documentation.
func Rules() []model.Rule[*Input] {
	return []model.Rule[*Input]{
		releaseRefusedRule, aboveClusterRule, tooFarBehindRule, littleHeadroomRule,
		immutable, rollingUpdate, invalidConfig, pausedEdit, contentOnly, hostedRefused, hostedMinorSkipped,
	}
}

// Evaluate tells what happens to each pool that the change concerns, sorted by
// namespace and name, and runs the rules.
func Evaluate(in *Input) ([]Change, model.Result) {
	changes := []Change{}
	result := model.Run(append(Rules(), evictingTaint), in)
	for _, p := range in.affectedPools() {
		changes = append(changes, p.change())
		result.NotEvaluated = append(result.NotEvaluated, p.notEvaluated...)
		if p.after != p.before { // The pool is in the manifests, so the user can correct it.
			result.Findings = append(result.Findings, ambiguousScalarFindings(p.after)...)
		}
	}

	result.Sort()
	return changes, result
}

// eachPool turns a check of one pool into a check of the whole input.
func eachPool(check func(p *pool, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		for _, p := range in.affectedPools() {
			check(p, out)
		}
	}
}
