package compare

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// Answer says whether a change replaces (rolls) the machines of a pool.
type Answer string

// The answers. Refused means that admission rejects the change, so that nothing happens.
const (
	Yes     Answer = "yes"
	No      Answer = "no"
	Unknown Answer = "unknown"
	Refused Answer = "refused"
)

// How machines are replaced.
const (
	Replace  = "Replace"
	OnDelete = "OnDelete"
	InPlace  = "InPlace"
	// Deleted means that the pool is removed, and its machines are not replaced.
	Deleted = "Deleted"
)

// Rollout is the verdict about one control plane, MachineDeployment or MachinePool.
type Rollout struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	// Name of the object, empty while it does not exist.
	Name string `json:"name,omitempty"`
	// Cluster that owns the machines.
	Cluster string `json:"cluster"`
	// Folder distinguishes Clusters with the same name in different folders.
	Folder string `json:"folder,omitempty"`
	// Pool is the entry's name in the topology. It is empty for control planes and for pools without a
	// topology.
	Pool  string `json:"pool,omitempty"`
	Rolls Answer `json:"rolls"`
	// How is empty when nothing rolls.
	How string `json:"how,omitempty"`
	// Due is the time of a future rollout that the change schedules, or zero. Rolls describes the time
	// until then.
	Due time.Time `json:"due,omitzero"`
	// Stuck is true if the rollout begins but can never create a machine.
	Stuck bool `json:"stuck,omitempty"`
	// Machines is the desired number of machines, or the current number if an autoscaler decides. It is
	// nil if unknown.
	Machines *int `json:"machines,omitempty"`
	// Most is the autoscaler's maximum size, or 0 if it is unknown.
	Most int `json:"-"`
	// ScaledDown is how many machines a lower size removes. That is no rollout.
	ScaledDown int `json:"scaledDown,omitempty"`
	// ScaledUp is how many of Machines the same change adds. They are new, so the rollout does not replace them.
	ScaledUp int `json:"scaledUp,omitempty"`
	// Outdated is how many machines the rollout replaces, if a cluster shows that the others are up to date. Otherwise it is 0.
	Outdated int `json:"-"`
	// Pace is how many machines the rollout takes at once. It is zero if nothing rolls, or if that is unknown.
	Pace poolspec.Pace `json:"pace,omitzero"`
	// GatedScaleDown is set if the setting gateScaleDown makes the gate count a lower size as a deletion.
	GatedScaleDown *poolspec.ScaleDown `json:"-"`
	// Inputs are the other objects, old or new, that the verdict depends on.
	Inputs []model.Reference `json:"-"`
	// Because lists the edits that cause the verdict. It is empty when nothing changes.
	Because []Cause `json:"because"`
	// TemplateChanges are the effects of those causes on the templates that a topology generates.
	TemplateChanges []TemplateChange `json:"templateChanges,omitempty"`
	// MayIgnorePin is true if the verdict is unknown only because the pool's pin may be ignored.
	MayIgnorePin bool `json:"-"`
	// ByImage is true if the instances' image decides the verdict instead of their version.
	ByImage bool `json:"-"`
	// EditsNewMachines is true if a pool of a topology does not roll, but what is generated for it changes,
	// so that later machines may differ.
	EditsNewMachines bool `json:"-"`
	// IgnoredEdits are those of a MachinePool's infrastructure that its provider does not apply.
	IgnoredEdits []provider.IgnoredEdit `json:"-"`
	// Hosted is true for a control plane without machines, which never rolls.
	Hosted bool `json:"-"`
	// Group is the pool's API group. It is empty if a topology generates the pool.
	Group string `json:"-"`
	// Why explains a deletion, the verdict of a NodePool, and any verdict without edits in Because.
	Why string `json:"-"`
	// WhyKey is what baselines store in place of Why, which can therefore be reworded. If it is empty,
	// they store Why.
	WhyKey string `json:"-"`
	// Field is the edited field that Why refers to, if any.
	Field string `json:"-"`
	// UnderWay is true if the rollout had already begun, and the change neither causes nor resumes it.
	UnderWay bool `json:"-"`
	// Unpruned is true for a removed pool that Argo CD is expected to leave running, because it has an owner.
	// The gate counts it as deleted, and reports call its deletion possible.
	Unpruned bool `json:"-"`
	// WithCluster is true for a control plane that is deleted, or may be, together with its Cluster. The Cluster
	// then has no verdict of its own.
	WithCluster bool `json:"-"`
	// PrunedAtOnce is true if the pool's Cluster and that Cluster's infrastructure are plain manifests, and the change
	// deletes both. Cloud resources may then stay behind.
	PrunedAtOnce bool `json:"-"`
	// New is true for a pool that the change creates, so that it has no machine to replace.
	New bool `json:"-"`
	// Beside is true if the Cluster's own change is refused, and the verdict is for the change of its
	// class alone.
	Beside bool `json:"-"`
	// Upgrade identifies the controller changes that may replace the machines, so that an
	// approval covers these changes and no others. It is empty if there are none.
	Upgrade string `json:"-"`
	// Allowed is the reason given for the rollout, if rollouts need permission.
	Allowed string `json:"allowed,omitempty"`

	// keepsRequestedVersion is true for a pool of a topology whose upgrade, if it has one, the change
	// neither asks for nor releases.
	keepsRequestedVersion bool
}

// Replaces reports whether the change replaces machines, now or at a set time.
func (r Rollout) Replaces() bool { return r.Rolls == Yes || !r.Due.IsZero() }

// Affected returns how many running machines the verdict is about, or nil if that is unknown.
func (r Rollout) Affected() *int {
	if r.Machines == nil || r.ScaledUp == 0 {
		return r.Machines
	}
	return new(*r.Machines - r.ScaledUp)
}

// GrowsFromZero reports whether a pool rolls, and asked for no machines before. It may still have some, for example
// if it was paused when it was scaled down.
func (r Rollout) GrowsFromZero() bool {
	return r.ScaledUp > 0 && r.Machines != nil && *r.Machines == r.ScaledUp
}

// DropsReplicas reports whether a deletion comes from removing the pool's size, so that the pool itself stays.
// A verdict without causes names the field in Field.
func (r Rollout) DropsReplicas() bool {
	if len(r.Because) == 0 {
		return r.Field == "spec.replicas"
	}
	return slices.ContainsFunc(r.Because, func(c Cause) bool { return strings.HasSuffix(c.Path, ".replicas") })
}

// MayRoll reports whether machines are or may be replaced or updated, now or later. A deletion does not count.
func (r Rollout) MayRoll() bool { return (r.Replaces() || r.Rolls == Unknown) && r.How != Deleted }

// IsControlPlane reports whether the verdict is about a control plane.
func (r Rollout) IsControlPlane() bool { return kinds.NamedLikeControlPlane(r.Kind) }

// HasMembersIn reports whether the pool's Machines are members of a control plane, as those of Rancher's pools for
// etcd are. definition is the pool's object or its Cluster, and may be nil.
func (r Rollout) HasMembersIn(definition *model.Object) bool {
	switch {
	case r.IsControlPlane():
		return true
	case definition == nil:
		return false
	case r.Pool != "":
		return poolspec.HasMemberLabel(r.TopologyEntry(definition))
	}
	return poolspec.HasMemberLabel(definition.Find("spec", "template"))
}

// IsCluster reports whether the verdict is about the deletion of a Cluster or HostedCluster.
func (r Rollout) IsCluster() bool { return r.Kind == "Cluster" || r.Kind == "HostedCluster" }

// IsInTopology reports whether the pool is written as an entry of a Cluster's spec.topology. Its verdict then
// has no API group, and Pool is the entry's name. That of a NodePool has no group either.
func (r Rollout) IsInTopology() bool { return r.Group == "" && r.Kind != model.NodePoolKind.Kind }

// TopologyEntry is the part of a Cluster's topology that the verdict is about.
func (r Rollout) TopologyEntry(cluster *model.Object) model.Value {
	topology := cluster.Get("spec", "topology")
	if r.Pool == "" {
		return topology.Get("controlPlane")
	}
	return topology.Get("workers", model.WorkerListOf(r.Kind).Field).ItemWith("name", r.Pool)
}

// Empty reports whether a pool has no machine that could be replaced. It is false if an autoscaler may
// have added some, and for a control plane or cluster, whose deletion destroys more than machines.
func (r Rollout) Empty() bool {
	if r.Machines == nil || r.IsControlPlane() || r.IsCluster() {
		return false
	}
	return *r.Machines == 0 && r.Most == 0
}

// Cause is one difference that replaces machines, or whose effect is unknown.
type Cause struct {
	// Path is the field, variable or patch that the user changed.
	Path string `json:"path"`
	// Field is Path with the entries of lists named by their key; empty if it has none.
	Field string `json:"-"`
	// From and To never hold content of bootstrap files: a changed one is "(changed)".
	From string `json:"from,omitempty"`
	To   string `json:"to,omitempty"`
	model.Position
	// Via lists the variables, patches and templates that carry the edit to the machines, the nearest last.
	Via []string `json:"via,omitempty"`
	// Inside is true for a difference inside the new template that the preceding cause refers to.
	Inside bool `json:"-"`
	// OnlyWhiteSpace is true if the old and the new text have the same words.
	OnlyWhiteSpace bool `json:"-"`
	// UserData is the Secret that Path is in, or the object that makes it, if the cause is an edit of user data.
	// It is also set for a ConfigMap or Secret with the variables of a Terraform module.
	UserData model.Reference `json:"-"`
	// PatchEdits are set if Path leads to a Talos patch. Only reports show them, and no digest covers them.
	PatchEdits []wording.Edit `json:"-"`
}
