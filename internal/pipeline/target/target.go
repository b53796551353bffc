package target

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Compare matches the units and objects of the head with those of the base.
//
// A repository may serve several management clusters, so that eu/pool.yaml and us/pool.yaml are two pools
// of one name. Each unit therefore first gets a target, which is the cluster that it seems to be for. With
// singleCluster, all have the same target, as they must when the base is the state of one cluster.
func Compare(head, base []*render.Unit, singleCluster bool) *Comparison {
	c := &Comparison{Head: wrap(head), Base: wrap(base)}
	findBundles(c.Head)
	findBundles(c.Base)

	// Files that nothing applies must not influence the targets or the pairs.
	c.markUndelivered()
	if !singleCluster {
		c.assignTargets()
	}
	for _, u := range slices.Concat(c.Head, c.Base) {
		u.Environment = c.ReportedKey(u.Target).Folder
	}
	c.pairUnits()

	// An unpaired unit only seems to be new or removed if nothing applied it, or its parent does not build.
	c.markUnpairedUndelivered()
	findHidden(c.Head, c.Base)
	findHidden(c.Base, c.Head)

	c.lasting = c.findLastingFolders()
	c.collectEntries()
	c.pairDefinitions()
	c.markListings()
	return c
}

// Key identifies a management cluster.
type Key struct {
	// Destination is an Argo CD destination or a Flux kubeConfig, "" for the controller's own cluster.
	Destination string
	// Folder is the repository folder that stands for the cluster (its environment), or "".
	Folder string
}

func (k Key) String() string { return strings.TrimSpace(k.Folder + " " + k.Destination) }

// ExplicitName is like String, but also names the controller's own cluster, as Argo CD does.
func (k Key) ExplicitName() string {
	k.Destination = cmp.Or(k.Destination, "in-cluster")
	return k.String()
}

// Contains reports whether other is k or an environment inside it.
func (k Key) Contains(other Key) bool {
	return k.Destination == other.Destination && (k.Folder == "" || revision.Within(other.Folder, k.Folder))
}

// Unit is something that is rendered and applied as a whole, such as a Kustomization or a chart, with
// what the comparison of base and head found out about it.
type Unit struct {
	*render.Unit
	Target Key
	// Environment is the folder by which reports and approvals name the target; see
	// Comparison.ReportedKey.
	Environment string
	// OtherSide is the same unit on the other side of the change, and ParentUnit the unit that defines
	// this one.
	OtherSide, ParentUnit *Unit
	// Children are the units that it defines.
	Children []*Unit
	// Undelivered is true for files that are in the repository but reach no cluster, although a unit
	// delivers them on the other side. An example is a folder that the change takes out of `resources`.
	Undelivered bool
	// IsListing is true for a kustomization that only repeats what others deliver; see listings.go.
	IsListing bool
	// CopyOf is set for a Flux or Argo CD object below a listing. It is the same object where it is really delivered.
	CopyOf *Unit
	// Bundle names the Rancher Fleet bundle that contains a unit without a definition.
	Bundle string
	// InputsChanged is true if the unit exists on one side only, and its files may have changed too.
	InputsChanged bool
	// LeavesPathOfCopy is true for a FluxInstance that gets another sync path, while a second one keeps the old path.
	LeavesPathOfCopy bool
	// HelmSwitch is set if the change may move the unit to another version of Helm.
	HelmSwitch *render.HelmSwitch
	// DeletionRisk, if set, says why the objects of a unit that remains may be deleted.
	DeletionRisk wording.Reason
	// WhyObjectsStay, if set, says why the objects of a removed unit stay as they are.
	WhyObjectsStay string
	// FromCluster is true for a unit of the base that is made of a cluster's objects instead of rendered.
	FromCluster bool
	// DroppedByOldDefinition are the objects that a unit of the base stops delivering if it syncs the
	// files of the head before it gets its new definition.
	DroppedByOldDefinition map[model.Reference]bool

	// newStops are the faults of the change that keep Flux or Argo CD from applying the unit.
	newStops []render.Stop
	// hiddenBy is set if the other side may lack this unit only because that one does not build there.
	hiddenBy *Unit
	// counterpart links a Kustomization that applies itself with its folder, on the side where that does not build.
	counterpart *Unit
	// successors lists what a top-level definition of the base may have become; see IsSameDefinition.
	successors func() []*Unit
}

// Changed reports whether the unit is added, removed, or has other inputs.
func (u *Unit) Changed() bool {
	return u.OtherSide == nil || u.OtherSide.ChangeDigest != u.ChangeDigest
}

// SelectedOnEitherSide reports whether the user selected the unit on either side.
func (u *Unit) SelectedOnEitherSide() bool {
	return u.Selected || u.OtherSide != nil && u.OtherSide.Selected
}

// DeliveredObject is an object with the unit that renders it.
type DeliveredObject struct {
	*render.Object
	Unit *Unit
}

// Entry is one object name in one target. A side has several objects if it defines the name twice.
type Entry struct {
	model.Reference
	Target                         Key
	RenderedInHead, RenderedInBase []DeliveredObject
	// Further has an entry for each definition but the first, with at most one object on each side; see definitions.go.
	Further []*Entry
	// Role says what the entry stands for.
	Role Role
	// OnlyFor are the objects whose reference to this name is added or removed. It is set only for a ReferenceTarget.
	OnlyFor []model.Reference
	// UndeliveredManifest is a manifest of this name that the head has but does not deliver.
	UndeliveredManifest *render.Object
	// CopyOf is set if only a listing has this entry. It is the entry of the object that is really delivered.
	CopyOf *Entry
}

// Role says what an Entry stands for. Every role but the first occurs only in a further entry or outcome.
//
//	Role             A change of the object?     What an approval is for
//	Definition       yes                         the object
//	SpareCopy        yes, but no pool gets it    nothing
//	ReferenceTarget  no                          the pool
//	OtherHelmOutput  no                          the release
type Role int

const (
	// Definition is an object's first definition, or a further one that a pool may get.
	Definition Role = iota
	// SpareCopy is a further definition in a plain file that is added or removed, and that no existing pool gets.
	SpareCopy
	// ReferenceTarget is a definition that the objects in OnlyFor may get or lose, because their reference is edited.
	ReferenceTarget
	// OtherHelmOutput is what another version of Helm may render. It needs no repeated name; see apply.IfHelmSwitches.
	OtherHelmOutput
)

// Comparison is the units and objects of both sides of a change, matched with each other.
type Comparison struct {
	Head, Base []*Unit
	Entries    []*Entry

	// splitFrom maps each folder that is a target only because of a removal to the environment around it.
	splitFrom map[string]string
	lasting   lastingFolders
}

// ReportedKey returns the key by which reports and approvals name a target. If prod/a and prod/b both have
// the HelmRelease cni, and a change removes it from prod/a, then prod/b becomes a target just for that
// change. It is still reported under its environment prod, so that stored approvals keep matching.
func (c *Comparison) ReportedKey(k Key) Key {
	if environment := c.splitFrom[k.Folder]; environment != "" {
		k.Folder = environment
	}
	return k
}

// wrap builds the tree of units. Parents must come before their children.
func wrap(units []*render.Unit) []*Unit {
	wrapped := make(map[*render.Unit]*Unit, len(units))
	return lists.Map(units, func(u *render.Unit) *Unit {
		parent := wrapped[u.Parent]
		wrapped[u] = &Unit{Unit: u, ParentUnit: parent}
		if parent != nil {
			parent.Children = append(parent.Children, wrapped[u])
		}
		return wrapped[u]
	})
}

// DeliveredUnits omits the undelivered units.
func DeliveredUnits(units []*Unit) []*Unit {
	return lists.Filter(units, func(u *Unit) bool { return !u.Undelivered })
}

func objectsOf(units []*Unit) iter.Seq[DeliveredObject] {
	return func(yield func(DeliveredObject) bool) {
		for _, u := range units {
			for _, o := range u.Objects {
				if !yield(DeliveredObject{o, u}) {
					return
				}
			}
		}
	}
}
