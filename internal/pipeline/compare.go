package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Compare compares the head with a base that is no git revision: a live cluster, a dump or other
// manifests. The base is nil if nothing exists yet.
//
// If both are plain lists of objects, the rules usually get them as they are. If the head has a unit, such
// as a Flux Kustomization, the cluster's objects are first grouped by the unit that applied them. That
// shows which of them the Kustomization no longer renders, and so may prune.
func Compare(head, base *Side, mode Mode) (*Change, error) {
	// In a file, `status: {}` must not make a manifest look like a dump. Live objects stay as they are.
	head = head.withoutEmptyStatuses()
	if !mode.Live {
		base = base.withoutEmptyStatuses().asAppliedBefore(head)
	}
	c := &Change{Mode: mode, head: head, base: base, Units: new(target.Comparison)}

	if c.BaseIsPlain() {
		if err := head.renderWithKnownHelm3(); err != nil {
			return nil, err
		}
	}
	headUnits, baseUnits := c.selectedUnits()
	c.DeletionsUnchecked = c.mayMissDeletions(headUnits)
	if head.Plain != nil && len(headUnits) == 0 { // The head has only plain manifests.
		if len(baseUnits) == 0 && !c.plainHeadNeedsOutcomes() {
			c.Scopes = []*Scope{{Desired: plainManifestsAsApplied(head.Plain, c.storedObjects()), Base: c.storedObjects()}}
			c.Stats = head.Stats()
			return c, nil
		}
		headUnits = []*render.Unit{render.Plain(head.Plain.Every())}
	}

	if err := c.compareUnits(headUnits, baseUnits); err != nil {
		return nil, err
	}
	return c, nil
}

// renderWithKnownHelm3 renders pools again if git shows that Helm 3 delivers them. Two revisions need that only if
// their edits differ by version, but a cluster has the output of the real Helm.
func (s *Side) renderWithKnownHelm3() error {
	units := lists.Filter(s.Selected(), func(u *render.Unit) bool {
		if !u.MayDifferInHelm3() || u.Graph().Live != nil { // A preflight does not see the manifests that install Flux.
			return false
		}
		return u.ShowsPools() && u.Helm() == render.Helm3
	})
	if len(units) == 0 {
		return nil
	}
	if err := render.SwitchToHelm3(units); err != nil {
		return err
	}
	return s.Render(isSelected)
}

// storedObjects returns the objects of a base that needed no rendering, or nil.
func (c *Change) storedObjects() *model.Snapshot {
	if c.base == nil {
		return nil
	}
	return c.base.Plain
}

func (c *Change) selectedUnits() (head, base []*render.Unit) {
	head, base = c.head.Selected(), c.base.Selected()
	if c.BaseIsPlain() {
		head = c.head.UnitsForCluster(c.storedObjects())
	}
	dropServerFieldsOfManifests(head)
	if !c.Live {
		dropServerFieldsOfManifests(base)
	}
	return head, base
}

// plainHeadNeedsOutcomes reports whether the rules must be told which objects are deleted, unchanged,
// unreadable or defined in several ways. They cannot see that in two lists of objects.
func (c *Change) plainHeadNeedsOutcomes() bool {
	repeatsName := c.BaseIsPlain() && len(furtherManifests(c.head.Plain))+len(furtherManifests(c.base.Plain)) > 0
	comparesUnsetSize := c.BaseIsPlain() && !c.Live && slices.ContainsFunc(c.head.Plain.All(), (*model.Object).HasUnsetSize)
	return c.Prune || c.ChangedOnly || repeatsName || comparesUnsetSize || hasMalformedOrEncrypted(c.head.Plain)
}

// furtherManifests lists the definitions that differ from the one that a snapshot has kept. The older states of a
// live object are not among them.
func furtherManifests(s *model.Snapshot) []*model.Object {
	return lists.FilterMap(s.Repeats(), func(r model.Repeat) (*model.Object, bool) {
		return r.Dropped, r.Dropped.Rendered() && !manifest.Equal(r.Kept, r.Dropped)
	})
}

// compareUnits pairs the units, and decides what happens to each of their objects.
func (c *Change) compareUnits(headUnits, baseUnits []*render.Unit) error {
	baseUnits, observed, err := c.withUnitsOfStoredObjects(baseUnits, headUnits)
	if err != nil {
		return err
	}

	if !c.Live { // Only the reader of a cluster knows why an object is not among those that it read.
		c.undecided = observed.Undecided
	}

	// Only a base with Flux or Argo CD objects of its own can describe several management clusters.
	hasDefinition := func(u *render.Unit) bool { return u.Definition != nil }
	singleCluster := c.BaseIsPlain() || c.HasBase() && !slices.ContainsFunc(baseUnits, hasDefinition)
	c.Units = target.Compare(headUnits, baseUnits, singleCluster)

	// A unit that only one side has cannot be compared by its output. Without a git diff, its files must count
	// as edited. In the head, that concerns a unit that may only look new, as its parent fails in the base.
	for _, u := range c.Units.Base {
		u.InputsChanged = true
		u.FromCluster = observed.Has(u.Unit)
	}
	for _, u := range c.Units.Head {
		parentIsUnbuiltInBase := target.UnbuiltParentInOtherRevision(u) != nil
		u.InputsChanged = parentIsUnbuiltInBase
	}

	options := apply.Options{Stored: c.storedObjects(), Live: c.Live, KnownOnlyByName: observed.KnownOnlyByName, UneditedInputs: c.UneditedInputs}
	// The head may be partial. So a plain manifest that only the base has counts as deleted only with --prune.
	options.ActionWithoutController = apply.Absent
	if c.Prune {
		options.ActionWithoutController = apply.Delete
	}
	if err := c.decideOutcomes(options); err != nil {
		return err
	}
	c.IntermediateStates, c.UnrenderedStates = c.findIntermediateStates(options, singleCluster)
	c.finish()
	return nil
}

// withUnitsOfStoredObjects completes the units of the base. Tracking labels and status.inventory show which
// stored objects each unit of the head has applied. The remaining objects form one more unit.
func (c *Change) withUnitsOfStoredObjects(baseUnits, headUnits []*render.Unit) ([]*render.Unit, *inventory.Inventory, error) {
	stored := c.storedObjects()
	observed := new(inventory.Inventory)
	if stored == nil {
		return baseUnits, observed, nil
	}

	if len(baseUnits) == 0 { // a preflight inside Flux or Argo CD supplies them itself
		var err error
		if observed, err = inventory.Find(headUnits, stored, c.Live, c.Pruning); err != nil {
			return nil, nil, err
		}
		baseUnits = slices.Clone(observed.Units)
	}
	baseIsFiles, foundAppliedUnits := !c.Live, len(observed.Units) > 0
	if baseIsFiles || foundAppliedUnits {
		baseUnits = append(baseUnits, unitOfUnattributedObjects(stored, observed))
	}
	return baseUnits, observed, nil
}

func hasMalformedOrEncrypted(s *model.Snapshot) bool {
	return slices.ContainsFunc(s.All(), func(o *model.Object) bool {
		_, malformed := render.Malformed(o)
		return malformed || o.Find("sops").Exists()
	})
}

func unitOfUnattributedObjects(stored *model.Snapshot, observed *inventory.Inventory) *render.Unit {
	attributed := map[model.Reference]bool{}
	for _, u := range observed.Units {
		for _, o := range u.Objects {
			attributed[o.Reference()] = true
		}
	}
	objects := append(stored.All(), furtherManifests(stored)...)
	return render.Plain(lists.Filter(objects, func(o *model.Object) bool { return mayComeFromManifest(o) && !attributed[o.Reference()] }))
}

// mayComeFromManifest is false for an object of a dump that a controller generated. Of the objects that an API
// server has stored, only pools and Clusters count.
func mayComeFromManifest(o *model.Object) bool {
	_, malformed := render.Malformed(o)
	if inventory.IsOfTopology(o) || inventory.HasHyperShiftOwner(o) || malformed {
		return false
	}
	isPoolOrCluster := kinds.HasVerdict(o.GroupKind())
	isManifest := o.Rendered() // it has neither a status nor a resourceVersion
	return isManifest || isPoolOrCluster
}

// PrunedUnexamined lists the objects that the change may prune, and whose content is unknown. For a live
// base, the caller passes the removed objects that it could not examine.
func (c *Change) PrunedUnexamined(unexamined []model.Reference) []model.Reference {
	isUnexamined := lists.Set(slices.Concat(c.undecided, unexamined))

	var pruned []model.Reference
	for _, u := range c.Units.Base {
		if u.Definition == nil {
			continue
		}
		entries, _ := inventory.Entries(u.Definition.Object) // An invalid entry has already failed the comparison.
		for _, ref := range entries {
			if isUnexamined[ref] && apply.MayPrune(u, inventory.ObjectWithOnlyName(ref)) {
				pruned = append(pruned, ref)
			}
		}
	}
	return lists.Distinct(pruned)
}
