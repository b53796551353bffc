package pipeline

import (
	"cmp"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Mode says how the head (the proposed state) is compared with the base (the current state).
type Mode struct {
	// Live is true if the base is the cluster as it is now.
	Live bool
	// Prune declares that what only the base has is deleted.
	Prune bool
	// ChangedOnly leaves out what the change cannot affect.
	ChangedOnly bool
	// OnlySelected leaves out the users of a selected class or template.
	OnlySelected bool
	// Strict makes an error of any part of a kustomization that cannot be built.
	Strict bool
	// IsNamedFile, if set, reports whether the user named the file explicitly. Such a file must contain
	// complete objects.
	IsNamedFile func(file string) bool
	// IsAlreadyApplied, if set, reports whether a unit that cannot be rendered is already applied.
	IsAlreadyApplied func(*render.Unit) bool
}

// Change is the result of comparing head and base, ready for the rules to evaluate.
type Change struct {
	Mode
	// Scopes are evaluated one by one. There is at least one.
	Scopes []*Scope
	Units  *target.Comparison
	// Files are the files that differ. Unless two git revisions are compared, it has only the files
	// that discovery skips.
	Files map[string]ChangedFile
	Stats model.ReadStats
	// DeletionsUnchecked is true if the base is a cluster and it is unknown which of its objects the
	// input delivered.
	DeletionsUnchecked bool
	// Repairs are the units that do not build in a base revision, and no longer fail.
	Repairs []Repair

	head, base        *Side
	comparesRevisions bool
	outcomes          []*apply.Outcome
	// prerequisites lazily finds the Secrets, hosts and IP pools that the changed pools need.
	prerequisites func() prerequisites
	// oldDefinitionRenders caches renderWithOldDefinition between the rounds of a comparison.
	oldDefinitionRenders map[string]*render.Unit
	mixedStates          []MixedState
	// baseRef is the git revision of the base, if revisions are compared.
	baseRef string
}

// Compare compares both revisions. It works in rounds: each round pairs the units (charts, Kustomizations
// and the like) rendered so far, decides what a sync does to each object (its outcome), and then renders
// the units that the result depends on.
func (r *Revisions) Compare(mode Mode) (*Change, error) {
	c := &Change{Mode: mode, head: r.Head, base: r.Base, Files: r.Files, comparesRevisions: true, baseRef: r.ref}
	options := apply.Options{ActionWithoutController: apply.MayDelete}
	if mode.Prune {
		options.ActionWithoutController = apply.Delete
	}
	if err := r.renderInitialUnits(mode); err != nil {
		return nil, err
	}
	for {
		const singleCluster = false
		head, base := r.Head.Units(), r.Base.Units()
		readAsManifests(head)
		readAsManifests(base)
		c.Units = target.Compare(withPairedVariants(head, base), withPairedVariants(base, head), singleCluster)
		for _, u := range c.Units.Base {
			u.InputsChanged = u.OtherSide == nil && slices.ContainsFunc(u.InputFiles, c.fileChanged)
		}
		for _, u := range c.Units.Head {
			u.InputsChanged = target.HiddenBy(u) != nil && c.changesFilesBelowUnbuiltParent(u)
		}
		if err := c.findDroppedByOldDefinitions(); err != nil {
			return nil, err
		}
		target.FindStops(c.Units, !mode.Live) // faults that keep Flux or Argo CD from applying a unit
		c.setOutcomes(apply.DecideAll(c.Units, options))

		renderedMore, err := r.renderForNextRound(c)
		if err != nil {
			return nil, err
		}
		if renderedMore {
			continue
		}

		c.mixedStates = c.findMixedStates(options, singleCluster)
		needed := c.unitsNeededByMixedStates()
		if len(needed) == 0 {
			c.Repairs = r.repairs
			c.finish()
			return c, nil
		}
		if err := cmp.Or(r.Base.renderUnits(needed), r.Head.renderUnits(needed)); err != nil {
			return nil, err
		}
	}
}

func (c *Change) setOutcomes(outcomes []*apply.Outcome) {
	c.outcomes = outcomes
	c.prerequisites = sync.OnceValue(func() prerequisites { return findPrerequisites(outcomes) })
}

// renderForNextRound renders the units that the comparison still needs, and reports whether there were
// any. Only then does it search the git history for the last version that built of each unit that is
// broken in the base, because a unit must be rendered on both sides to be recognized as repaired.
func (r *Revisions) renderForNextRound(c *Change) (bool, error) {
	if needed := c.unitsToRenderNext(); len(needed) > 0 {
		return true, cmp.Or(r.Base.renderUnits(needed), r.Head.renderUnits(needed))
	}

	restored, err := r.restoreLastBuilds(c.Units)
	if err != nil {
		return false, err
	}
	if restored {
		return true, r.renderInitialUnits(c.Mode)
	}

	// Both sides are final now, so it can be decided whether the version of Helm matters.
	units := apply.UnitsNeedingHelm3(c.Units.Head)
	if len(units) == 0 {
		return false, nil
	}
	if err := render.SwitchToHelm3(units); err != nil {
		return false, err
	}
	return true, r.renderInitialUnits(c.Mode)
}

func (r *Revisions) renderInitialUnits(mode Mode) error {
	if mode.ChangedOnly {
		wanted := r.initiallyNeeded()
		return cmp.Or(r.Base.renderPending(wanted), r.Head.renderPending(wanted))
	}
	wanted := (*render.Unit).InFullRun
	return cmp.Or(r.Base.Render(wanted), r.Head.Render(wanted))
}

// changesFilesBelowUnbuiltParent reports whether a file changes that u reads, itself or through the
// units that supply its values (Providers). The base lacks u, because its parent could not be built
// there.
func (c *Change) changesFilesBelowUnbuiltParent(u *target.Unit) bool {
	files := u.Definition.Files()
	if u.ParentUnit != nil {
		files = slices.Concat(files, u.InputFiles) // a root unit's inputs include the repair itself
	}
	for _, provider := range u.Providers {
		if provider != u.Parent {
			files = append(files, provider.InputFiles...)
		}
	}
	return slices.ContainsFunc(files, c.fileChanged) || u.ParentUnit != nil && u.ParentUnit.InputsChanged
}

func (c *Change) fileChanged(name string) bool {
	_, changed := c.Files[name]
	return changed
}

// Compare compares the head with a cluster, a dump or other manifests. The base is nil if nothing
// exists yet. A side is Plain if it is only a snapshot of objects, which needed no rendering.
func Compare(head, base *Side, mode Mode) (*Change, error) {
	head = head.withoutEmptyStatuses()
	if !mode.Live {
		base = base.withoutEmptyStatuses()
	}

	c := &Change{Mode: mode, head: head, base: base, Units: new(target.Comparison)}
	options := apply.Options{ActionWithoutController: apply.Absent, Live: mode.Live}
	if base != nil {
		options.Stored = base.Plain
	}
	headUnits, baseUnits := head.Selected(), base.Selected()
	if options.Stored != nil {
		headUnits = head.UnitsForCluster(options.Stored)
	}
	readAsFiles(headUnits)
	if !mode.Live {
		readAsFiles(baseUnits)
	}

	c.DeletionsUnchecked = c.mayMissDeletions(headUnits)
	headHasNoUnits := head.Plain != nil && len(headUnits) == 0
	needsNoUnits := headHasNoUnits && len(baseUnits) == 0 && !mode.Prune && !mode.ChangedOnly
	if needsNoUnits && !hasMalformedOrEncrypted(head.Plain) { // the rules can compare the snapshots as they are
		c.Scopes = []*Scope{{Desired: head.Plain, Base: options.Stored}}
		c.Stats = head.Stats()
		return c, nil
	}

	if headHasNoUnits {
		headUnits = []*render.Unit{render.Plain(head.Plain.Every())}
	}
	if mode.Prune {
		options.ActionWithoutController = apply.Delete
	}

	// Group the cluster's objects into the units that delivered them.
	observed := new(inventory.Inventory)
	if options.Stored != nil && len(baseUnits) == 0 { // the gate inside Flux or Argo CD supplies base units itself
		var err error
		if observed, err = inventory.Find(headUnits, options.Stored, mode.Live); err != nil {
			return nil, err
		}
		baseUnits = slices.Clone(observed.Units)
		options.KnownOnlyByName = observed.KnownOnlyByName
	}
	if options.Stored != nil && (!mode.Live || len(observed.Units) > 0) {
		baseUnits = append(baseUnits, unitOfUnattributedObjects(options.Stored, observed))
	}

	// Without controllers on both sides, the base is the state of one cluster.
	hasController := func(u *render.Unit) bool { return u.Definition != nil }
	singleCluster := base != nil && (base.Plain != nil || !slices.ContainsFunc(baseUnits, hasController))
	c.Units = target.Compare(headUnits, baseUnits, singleCluster)
	for _, u := range c.Units.Base {
		u.InputsChanged = true // without two revisions, any file may have changed
		u.FromCluster = observed.Has(u.Unit)
	}
	for _, u := range c.Units.Head {
		u.InputsChanged = target.HiddenBy(u) != nil
	}

	if err := c.findDroppedByOldDefinitions(); err != nil {
		return nil, err
	}
	target.FindStops(c.Units, !mode.Live)
	c.setOutcomes(apply.DecideAll(c.Units, options))
	c.mixedStates = c.findMixedStates(options, singleCluster)
	c.finish()
	return c, nil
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
	return render.Plain(lists.Filter(stored.All(), func(o *model.Object) bool { return mayComeFromManifest(o) && !attributed[o.Reference()] }))
}

// mayComeFromManifest is false for an object of a dump that a controller generated.
func mayComeFromManifest(o *model.Object) bool {
	_, owned := o.Label(wellknown.TopologyOwnedLabel)
	_, malformed := render.Malformed(o)
	return !owned && !inventory.HasHyperShiftOwner(o) && !malformed && (o.Rendered() || kinds.HasVerdict(o.GroupKind()))
}

// BaseIsComplete reports whether an object that the base lacks is known not to exist.
func (c *Change) BaseIsComplete() bool {
	isRenderedUnit := func(u *target.Unit) bool { return u.Definition != nil && !u.FromCluster && len(u.Objects) > 0 }
	return c.Live || c.comparesRevisions || c.Prune || c.base != nil && slices.ContainsFunc(c.Units.Base, isRenderedUnit)
}

// HasBase is false if nothing exists yet.
func (c *Change) HasBase() bool { return c.base != nil }

// BaseIsPlain reports whether the base is a cluster, a dump or manifests without units.
func (c *Change) BaseIsPlain() bool { return c.base != nil && c.base.Plain != nil }

// ComparesRevisions reports whether both sides are revisions of the same paths.
func (c *Change) ComparesRevisions() bool { return c.comparesRevisions }

// Problems lists the files of plain input that could not be read.
func (c *Change) Problems() []model.Problem {
	if c.head.Plain == nil {
		return nil
	}
	return c.head.Plain.Problems()
}

func (c *Change) finish() {
	for _, state := range c.mixedStates {
		state.Change.finish()
	}
	c.Stats = c.head.Stats()
	c.Scopes = c.scopes()
}
