package tree

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// MemberLoss says what the input shows about the effect on etcd of deleting a Machine.
type MemberLoss int

// The answers.
const (
	// LossUnproven means that the input cannot tell.
	LossUnproven MemberLoss = iota
	// LossIsSafe means that etcd keeps its data and its quorum.
	LossIsSafe
	// LossBreaksEtcd means that the Machine has the only copy of etcd, or that the quorum needs it.
	LossBreaksEtcd
)

// minReplicasToSpareOne keeps a command that is run late from deleting the only member. With one replica, a
// failed Machine may join after the report, and replace the old member.
const minReplicasToSpareOne = 3

// IsMember reports whether a Machine belongs to a control plane. Any other object stands for the pool's Machines.
func (t *Tree) IsMember(o *Object) bool {
	return t.IsControlPlane() || poolspec.HasMembers(t.Pool.Object) || o.IsMachine() && poolspec.HasMemberLabel(o.Value)
}

// LossOf decides whether etcd can spare a Machine. Any other object stands for one of the pool's Machines.
func (t *Tree) LossOf(o *Object) MemberLoss {
	if !t.IsMember(o) {
		return LossIsSafe
	}

	// The members in a MachineDeployment may be only some of etcd's.
	replicas, _ := t.Pool.Find("status", "replicas").Int()
	if !o.IsMachine() || !t.IsControlPlane() || replicas != len(t.Machines) {
		return LossUnproven
	}

	others := lists.Filter(t.Machines, func(m *Object) bool { return m != o })
	switch {
	case t.provesSpare(o, others):
		return LossIsSafe
	case t.etcdDependsOn(o, others):
		return LossBreaksEtcd
	}
	return LossUnproven
}

// provesSpare is an allow-list, because the controller is no safeguard: its reconcilePreTerminateHook lets the last
// Machine go unchecked, and also one whose member it cannot find.
//
// Only kubeadm's provider qualifies. RKE2's sets EtcdMemberHealthy without asking etcd, and after a user's deletion,
// that of k3s ends the host before it removes the member.
func (t *Tree) provesSpare(member *Object, others []*Object) bool {
	wanted, _ := t.Pool.Find("spec", "replicas").Int()
	generation, _ := t.Pool.Find("metadata", "generation").Int()
	observed, _ := t.Pool.Find("status", "observedGeneration").Int()
	othersAreHealthy := !slices.ContainsFunc(others, func(m *Object) bool { return !t.isHealthyMember(m) })

	// A Machine without a nodeRef can still vote, if its Node lacks the provider ID or a restore has lost its status.
	mayVoteUnseen := !member.HasNode() && (t.Pool.Condition("EtcdClusterHealthy").False() || member.Node != nil)

	return t.Pool.Kind == "KubeadmControlPlane" &&
		wanted >= minReplicasToSpareOne &&
		observed >= generation &&
		len(others) >= minReplicasToSpareOne-1 && othersAreHealthy &&
		!mayVoteUnseen
}

// isHealthyMember does not rely on Ready, which ignores etcd in v1beta1. EtcdMemberHealthy alone only says that etcd
// lists the member, and stays True after a crash.
func (t *Tree) isHealthyMember(m *Object) bool {
	hasHealthyEtcd := m.Condition("EtcdMemberHealthy").True() && m.Condition("EtcdPodHealthy").True()
	return m.NodeState() == NodeReady && !m.Deleting && (hasHealthyEtcd || t.HasExternalEtcd())
}

// NodeOfHealthyMember returns the name of a Node on which to ask etcd, or "". Without the conditions about etcd,
// a Ready Node is the best guess.
func (t *Tree) NodeOfHealthyMember() string {
	mayBeHealthy := func(m *Object) bool {
		return m.NodeState() == NodeReady && !m.Deleting && !m.Condition("EtcdPodHealthy").False() && !m.Condition("EtcdMemberHealthy").False()
	}
	candidates := slices.Concat(lists.Filter(t.Machines, t.isHealthyMember), lists.Filter(t.Machines, mayBeHealthy))
	if len(candidates) == 0 {
		return ""
	}
	return nodeName(candidates[0].Object)
}

// etcdDependsOn reports whether the other members with a working Node are no majority.
func (t *Tree) etcdDependsOn(member *Object, others []*Object) bool {
	switch {
	case t.HasExternalEtcd():
		return false
	case !slices.ContainsFunc(others, func(m *Object) bool { return !m.Deleting }): // No other copy of etcd stays.
		return t.EverInitialized()
	}

	joined := lists.Filter(others, (*Object).HasJoined)
	mayWork := lists.Filter(joined, func(m *Object) bool { return m.NodeState() != NodeFailed })
	return member.HasJoined() && 2*len(mayWork) <= len(joined)+1
}

// HasExternalEtcd reports whether the pool is a control plane of kubeadm whose hosts run no etcd.
func (t *Tree) HasExternalEtcd() bool { return hasExternalEtcd(t.Pool.Object) }

func hasExternalEtcd(controlPlane *model.Object) bool {
	return controlPlane.Find("spec", "kubeadmConfigSpec", "clusterConfiguration", "etcd", "external").Exists()
}
