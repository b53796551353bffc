package pipeline

import (
	"cmp"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Mode says how two sides are compared.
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
	// Named, if set, reports whether the user named a file itself, which must then hold
	// whole objects.
	Named func(file string) bool
	// Unchanged, if set, reports whether a unit that cannot be rendered is already applied.
	Unchanged func(*render.Unit) bool
}

// Change is a comparison, ready for the rules.
type Change struct {
	Mode
	// Scopes are evaluated one by one. There is at least one.
	Scopes []*Scope
	Units  *target.Comparison
	// Files are those that differ. Unless two revisions are compared, they are only the
	// ones that discovery skips.
	Files map[string]ChangedFile
	Stats model.ReadStats
	// DeletionsUnchecked is true against a cluster if the unit of the input is not known.
	DeletionsUnchecked bool
	// Repairs are the units that do not build in a base revision, and no longer fail.
	Repairs []Repair

	head, base *Side
	// revisions is true if both sides are revisions of the same paths.
	revisions bool
	outcomes  []*apply.Outcome
	// supplies are those of the outcomes. They are found when first needed.
	supplies func() supplies
	// outdated keeps the results of renderOutdated between the rounds of a comparison.
	outdated map[string]*render.Unit
}

// Compare renders as much of both revisions as the mode needs, and compares them.
func (r *Revisions) Compare(mode Mode) (*Change, error) {
	c := &Change{Mode: mode, head: r.Head, base: r.Base, Files: r.Files, revisions: true}
	options := apply.Options{Unowned: apply.MayDelete}
	if mode.Prune {
		options.Unowned = apply.Delete
	}
	if err := r.renderFirst(mode); err != nil {
		return nil, err
	}
	for {
		head, base := r.Head.Units(), r.Base.Units()
		c.Units = target.Compare(withPairedVariants(head, base), withPairedVariants(base, head), false)
		for _, u := range c.Units.Base {
			u.InputsChanged = u.Peer == nil && slices.ContainsFunc(u.Inputs, c.fileChanged)
		}
		for _, u := range c.Units.Head {
			u.InputsChanged = target.HiddenBy(u) != nil && c.changesHidden(u)
		}
		if err := c.findDropped(); err != nil {
			return nil, err
		}
		target.FindStops(c.Units, !mode.Live)
		c.setOutcomes(apply.All(c.Units, options))

		more, err := r.renderNext(c)
		if err != nil {
			return nil, err
		}
		if !more {
			c.Repairs = r.repairs
			c.finish()
			return c, nil
		}
	}
}

func (c *Change) setOutcomes(outcomes []*apply.Outcome) {
	c.outcomes = outcomes
	c.supplies = sync.OnceValue(func() supplies { return findSupplies(outcomes) })
}

// renderNext renders what a comparison turns out to need, and reports whether there was anything.
// The history comes after that: only a unit that is rendered on both sides is known to be repaired.
func (r *Revisions) renderNext(c *Change) (bool, error) {
	if needed := c.needed(); len(needed) > 0 {
		return true, cmp.Or(r.Base.complete(needed), r.Head.complete(needed))
	}

	restored, err := r.restoreUnbuilt(c.Units)
	if err != nil {
		return false, err
	}
	if restored {
		return true, r.renderFirst(c.Mode)
	}

	// Both sides are final now, so it shows whether the version of Helm matters.
	units := apply.NeedHelm3(c.Units.Head)
	if len(units) == 0 {
		return false, nil
	}
	if err := render.SwitchToHelm3(units); err != nil {
		return false, err
	}
	return true, r.renderFirst(c.Mode)
}

// renderFirst renders what the mode needs whatever the comparison shows.
func (r *Revisions) renderFirst(mode Mode) error {
	if mode.ChangedOnly {
		wanted := r.evidentlyNeeded()
		return cmp.Or(r.Base.renderKnown(wanted), r.Head.renderKnown(wanted))
	}
	wanted := (*render.Unit).InFullRun
	return cmp.Or(r.Base.Render(wanted), r.Head.Render(wanted))
}

// changesHidden reports whether a file changes that a hidden unit is made of.
func (c *Change) changesHidden(u *target.Unit) bool {
	files := u.Definition.Files()
	if u.Owner != nil {
		files = slices.Concat(files, u.Inputs) // those of a root unit hold the repair itself
	}
	for _, provider := range u.Providers {
		if provider != u.Parent {
			files = append(files, provider.Inputs...)
		}
	}
	return slices.ContainsFunc(files, c.fileChanged) || u.Owner != nil && u.Owner.InputsChanged
}

func (c *Change) fileChanged(name string) bool {
	_, changed := c.Files[name]
	return changed
}

// Compare compares a side with a cluster, a dump or other manifests. Base is nil if
// nothing exists yet.
func Compare(head, base *Side, mode Mode) (*Change, error) {
	c := &Change{Mode: mode, head: head, base: base, Units: new(target.Comparison)}
	options := apply.Options{Unowned: apply.Absent, Live: mode.Live}
	if base != nil {
		options.Stored = base.Plain
	}
	now, before := head.Selected(), base.Selected()
	if options.Stored != nil {
		now = head.Against(options.Stored)
	}
	c.DeletionsUnchecked = c.missesDeletions(now)
	isPlain := head.Plain != nil && len(now) == 0
	if isPlain && len(before) == 0 && !mode.Prune && !mode.ChangedOnly && !needsUnit(head.Plain) {
		c.Scopes, c.Stats = []*Scope{{Desired: head.Plain, Base: options.Stored}}, head.Stats()
		return c, nil
	}
	if isPlain {
		now = []*render.Unit{render.Plain(head.Plain.Every())}
	}
	if mode.Prune {
		options.Unowned = apply.Delete
	}
	observed := new(inventory.Inventory)
	if options.Stored != nil && len(before) == 0 { // a preflight brings the units of its base
		var err error
		if observed, err = inventory.Find(now, options.Stored, mode.Live); err != nil {
			return nil, err
		}
		before, options.Unseen = slices.Clone(observed.Units), observed.Unseen
	}
	if options.Stored != nil && (!mode.Live || len(observed.Units) > 0) {
		before = append(before, unattributed(options.Stored, observed))
	}
	// Without controllers on both sides, the base is the state of one cluster.
	delivers := func(u *render.Unit) bool { return u.Definition != nil }
	single := base != nil && (base.Plain != nil || !slices.ContainsFunc(before, delivers))
	c.Units = target.Compare(now, before, single)
	for _, u := range c.Units.Base {
		u.InputsChanged, u.Observed = true, observed.Has(u.Unit)
	}
	for _, u := range c.Units.Head {
		u.InputsChanged = target.HiddenBy(u) != nil
	}
	if err := c.findDropped(); err != nil {
		return nil, err
	}
	target.FindStops(c.Units, !mode.Live)
	c.setOutcomes(apply.All(c.Units, options))
	c.finish()
	return c, nil
}

// needsUnit reports whether plain manifests have anything that the rules cannot take as it is.
func needsUnit(s *model.Snapshot) bool {
	return slices.ContainsFunc(s.All(), func(o *model.Object) bool {
		_, malformed := render.Malformed(o)
		return malformed || o.Find("sops").Exists()
	})
}

// unattributed makes a unit of the stored objects that belong to no unit of the input.
func unattributed(stored *model.Snapshot, observed *inventory.Inventory) *render.Unit {
	attributed := map[model.Reference]bool{}
	for _, u := range observed.Units {
		for _, o := range u.Objects {
			attributed[o.Reference()] = true
		}
	}
	return render.Plain(lists.Filter(stored.All(), func(o *model.Object) bool { return applied(o) && !attributed[o.Reference()] }))
}

// applied reports whether an object of a dump may come from a manifest, and not from a controller.
func applied(o *model.Object) bool {
	_, owned := o.Label("topology.cluster.x-k8s.io/owned")
	_, ofPool := o.Annotation(manifest.HyperShift + "/nodePool")
	_, ofCluster := o.Annotation(manifest.HyperShift + "/cluster")
	_, malformed := render.Malformed(o)
	return !owned && !ofPool && !ofCluster && !malformed && (o.Rendered() || kinds.HasVerdict(o.GroupKind()))
}

// Whole reports whether what the base lacks does not exist.
func (c *Change) Whole() bool {
	return c.Live || c.revisions || c.Prune || c.base != nil && slices.ContainsFunc(c.Units.Base, func(u *target.Unit) bool { return u.Definition != nil && !u.Observed && len(u.Objects) > 0 })
}

// HasBase is false if nothing exists yet.
func (c *Change) HasBase() bool { return c.base != nil }

// BaseIsPlain reports whether the base is a cluster, a dump or manifests without units.
func (c *Change) BaseIsPlain() bool { return c.base != nil && c.base.Plain != nil }

// ComparesRevisions reports whether both sides are revisions of the same paths.
func (c *Change) ComparesRevisions() bool { return c.revisions }

// Problems lists the files of plain input that could not be read.
func (c *Change) Problems() []model.Problem {
	if c.head.Plain == nil {
		return nil
	}
	return c.head.Plain.Problems()
}

func (c *Change) finish() {
	c.Stats = c.head.Stats()
	c.Scopes = c.scopes()
}
