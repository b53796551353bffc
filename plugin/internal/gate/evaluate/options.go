package evaluate

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apiserver"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/rules"
)

// Options say how a change is evaluated.
type Options struct {
	Settings   topology.Settings
	Limits     gate.Limits
	Approvals  Approvals
	Acceptance Acceptance
	// GateScaleDown makes the limits apply to the changes that get the warning rollout/scale-down.
	GateScaleDown bool
	// KeepsMissingPools is true if the user says that a pool which only a base file has stays in the cluster.
	KeepsMissingPools bool
	// Groups limits the groups of rules that run; empty means all.
	Groups []string
	// Selects is the user's selection by namespace, label or field.
	Selects func(*model.Object) bool
	// IncludeAffectedClusters adds the Clusters outside the input whose class or templates change.
	IncludeAffectedClusters bool
	// MachineKinds are in-house kinds from which a controller makes pools.
	MachineKinds kinds.Set
	// Now is the time that the controllers are assumed to see. NowGiven is true if the user chose it.
	Now      time.Time
	NowGiven bool
	// BaseUnknown is true if the user gave no base, not even an empty one.
	BaseUnknown bool
	// MissingEvidence is what the caller could not get, without which a gate must not pass.
	MissingEvidence []model.Problem
	// PrunedUnexamined are objects that the change may prune, and whose content is unknown.
	PrunedUnexamined []model.Reference
	// UnreadWrappers are ManifestWorks and the like that the role cannot read, and that hold no pool after the change.
	UnreadWrappers []model.Reference
	// Store returns the change of one management cluster as its API server would store it.
	Store func(apiserver.Change) (apiserver.Outcome, error)
}

func (o Options) rulesConfig() rules.Config {
	return rules.Config{Settings: o.Settings, Groups: o.Groups, Now: o.Now, NowGiven: o.NowGiven, BaseUnknown: o.BaseUnknown, MachineKinds: o.MachineKinds}
}
