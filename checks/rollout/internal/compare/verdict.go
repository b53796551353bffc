package compare

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// Answer says whether machines are replaced.
type Answer string

// The answers. Refused stands for a change that admission does not take, so that
// nothing happens.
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
	// Deleted stands for a pool that is taken out: nothing comes in the place of its
	// machines.
	Deleted = "Deleted"
)

// Rollout is the verdict about one control plane, MachineDeployment or
// MachinePool.
type Rollout struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	// Name of the object, empty while it does not exist.
	Name string `json:"name,omitempty"`
	// Cluster that owns the machines.
	Cluster string `json:"cluster"`
	// Folder tells Clusters of one name apart that stand in several folders.
	Folder string `json:"folder,omitempty"`
	// Pool is the entry's name in the topology, empty for plain objects and for
	// control planes.
	Pool  string `json:"pool,omitempty"`
	Rolls Answer `json:"rolls"`
	// How is empty when nothing rolls.
	How string `json:"how,omitempty"`
	// Due is when the machines are replaced at a time that the change sets, zero for none.
	// Rolls tells about the time before that.
	Due time.Time `json:"due,omitzero"`
	// Stuck is true where the rollout begins and no new machine is ever made.
	Stuck bool `json:"stuck,omitempty"`
	// Machines is how many the new input asks for, or the observed number where an
	// autoscaler decides; nil when neither is known.
	Machines *int `json:"machines,omitempty"`
	// Most is how many an autoscaler may make of them, 0 when that is not known.
	Most int `json:"-"`
	// ScaledDown is how many machines a lower size removes. That is no rollout.
	ScaledDown int `json:"scaledDown,omitempty"`
	// Inputs are the other objects that the verdict rests on, on either side.
	Inputs []model.Reference `json:"-"`
	// Because names what the user wrote. It is empty when nothing changes.
	Because []Cause `json:"because"`
	// TemplateChanges are the effects of those causes on the templates that a topology generates.
	TemplateChanges []TemplateChange `json:"templateChanges,omitempty"`
	// ByImage is true where the image of the instances decides and not their version.
	ByImage bool `json:"-"`
	// Hosted is true for a control plane without machines, which no version rolls.
	Hosted bool `json:"-"`
	// Group is that of a plain object, empty for what a topology makes.
	Group string `json:"-"`
	// Why says in words what no written line is the cause of.
	Why string `json:"-"`
	// Field is the edited field that Why tells of, if any.
	Field string `json:"-"`
	// UnderWay is true where the base shows the rollout already, and the change neither
	// causes it nor lets it go on.
	UnderWay bool `json:"-"`
	// New is true for a pool that the change creates, so that it has no machine to replace.
	New bool `json:"-"`
	// Beside is true for what a changed class does to a Cluster whose own change is refused.
	Beside bool `json:"-"`
	// Upgrade identifies the controller changes that may replace the machines, so that an
	// approval covers these changes and no others. It is empty if there are none.
	Upgrade string `json:"-"`
	// Allowed is the reason that somebody gave for it where rollouts need one.
	Allowed string `json:"allowed,omitempty"`
}

// Replaces reports whether the change replaces machines, now or at a set time.
func (r Rollout) Replaces() bool { return r.Rolls == Yes || !r.Due.IsZero() }

// TopologyEntry is the part of a Cluster's topology that the verdict is about.
func (r Rollout) TopologyEntry(cluster *model.Object) model.Value {
	topology := cluster.Get("spec", "topology")
	if r.Pool == "" {
		return topology.Get("controlPlane")
	}

	list := "machineDeployments"
	if r.Kind == "MachinePool" {
		list = "machinePools"
	}

	for _, entry := range topology.Get("workers", list).Items() {
		if entry.Find("name").Text() == r.Pool {
			return entry
		}
	}
	return model.Value{}
}

// Empty reports whether a pool has no machine that could be replaced. Of one that an
// autoscaler fills nobody knows.
func (r Rollout) Empty() bool {
	if r.Machines == nil || strings.HasSuffix(r.Kind, "ControlPlane") {
		return false
	}
	return *r.Machines == 0 && r.Most == 0
}

// Cause is one difference that replaces machines, or that could not be judged.
type Cause struct {
	// Path is the field, variable or patch that the user changed.
	Path string `json:"path"`
	// Field is Path with the entries of lists named by their key; empty if it has none.
	Field string `json:"-"`
	// From and To never hold content of bootstrap files: a changed one is
	// "(changed)".
	From string `json:"from,omitempty"`
	To   string `json:"to,omitempty"`
	model.Position
	// Via lists what carries the change to the machines, the nearest last.
	Via []string `json:"via,omitempty"`
	// Inside is true for what differs in a template that the cause before it names anew.
	Inside bool `json:"-"`
}

// ReplaceUnlessUpdated is how machines are replaced where an extension is asked first
// whether it updates them in place. What it answers cannot be known.
const ReplaceUnlessUpdated = Replace + ", unless an update extension takes it"

// updateHooks are what such extensions handle, by the kind that asks.
var updateHooks = map[string]string{DeploymentKind.Kind: "CanUpdateMachineSet", KubeadmPlaneKind.Kind: "CanUpdateMachine"}

// Extend tells of the update extensions that are registered on either side.
func Extend(list []Rollout, gates map[string]bool, sides ...*model.Snapshot) {
	if on, said := gates["InPlaceUpdates"]; said && !on {
		return
	}

	for i := range list {
		if list[i].How != Replace {
			continue
		}

		hook, builtin := updateHooks[list[i].Kind]
		if !builtin {
			hook = provider.ControlPlane(KubeadmPlaneKind.Group, list[i].Kind).UpdateHook
		}
		if hook != "" && slices.ContainsFunc(sides, func(s *model.Snapshot) bool { return s != nil && s.Registered(hook) }) {
			list[i].How = ReplaceUnlessUpdated
		}
	}
}
