// Package rollout answers, for every object of Cluster API that owns machines,
// whether a change replaces them, how many, and which written line is the cause.
//
// "No" is a claim: it is made only where everything that the controllers compare
// was evaluated. What could not be evaluated is Unknown, and missing evidence is
// listed beside it.
//
// Its package internal/compare gives the verdicts, and the rules in internal/rules read them.
package rollout

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// ClusterAPI is the version of Cluster API that gives the verdicts.
const ClusterAPI = compare.ClusterAPI

// Answer says whether machines are replaced.
type Answer = compare.Answer

// The answers. Refused means that admission rejects the change, so nothing happens.
const (
	Yes     = compare.Yes
	No      = compare.No
	Unknown = compare.Unknown
	Refused = compare.Refused
)

// How machines are replaced.
const (
	Replace  = compare.Replace
	OnDelete = compare.OnDelete
	InPlace  = compare.InPlace
	// Deleted means that the pool is removed, and nothing replaces its machines.
	Deleted = compare.Deleted
	// ReplaceUnlessUpdated means that an extension is asked first whether it updates them in place.
	ReplaceUnlessUpdated = compare.ReplaceUnlessUpdated
)

// Rollout is the verdict about one control plane, MachineDeployment or MachinePool.
type Rollout = compare.Rollout

// Cause is one difference that replaces machines, or whose effect is unknown.
type Cause = compare.Cause

// TemplateChange is a field that differs in a template which a topology generates.
type TemplateChange = compare.TemplateChange

// Member is a pool in an inventory, whether or not a change affects it.
type Member = compare.Member

// Inventory lists the pools of Cluster API in a snapshot, without hosted control planes.
func Inventory(s *model.Snapshot, gates map[string]bool) []Member {
	return compare.Inventory(s, gates)
}

// Extend marks the rollouts that an in-place update extension, registered in any of the snapshots, may handle.
func Extend(list []Rollout, gates map[string]bool, sides ...*model.Snapshot) {
	compare.MarkInPlaceUpdates(list, gates, sides...)
}
