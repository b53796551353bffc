package pipeline

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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
	// KustomizeFlagGiven makes an error of any part of a kustomization that cannot be built.
	KustomizeFlagGiven bool
	// IsNamedFile, if set, reports whether the user named the file explicitly. Such a file must contain
	// complete objects.
	IsNamedFile func(file string) bool
	// IsAlreadyApplied, if set, reports whether a unit that cannot be rendered is already applied.
	IsAlreadyApplied func(*render.Unit) bool
	// UneditedInputs are the values and sources of HelmReleases that a preflight found unchanged in the cluster.
	UneditedInputs map[model.Reference]bool
	// Pruning decides which pruned objects of a cluster or dump matter.
	Pruning inventory.Settings
}

// Change is the result of comparing head and base, ready for the rules to evaluate.
type Change struct {
	Mode
	// Scopes have the objects of one management cluster each. There is at least one.
	Scopes []*Scope
	// Unaffected are the selected objects of the management clusters that have no scope because nothing in them is
	// reported, whether through ChangedOnly or for any other reason.
	// Their pools may still read an object that was not parsed or rendered.
	Unaffected []*model.Object
	// Units are the Kustomizations, HelmReleases, Applications and plain folders of head and base.
	Units *target.Comparison
	// Files are the files that differ. Unless two git revisions are compared, it has only the files
	// that discovery skips.
	Files map[string]ChangedFile
	Stats model.ReadStats
	// DeletionsUnchecked is true if the base is a cluster and it is unknown which of its objects the
	// input delivered.
	DeletionsUnchecked bool
	// Repairs are the units that do not build in a base revision, and no longer fail.
	Repairs []Repair
	// IntermediateStates compare the base with the states through which the sync can pass. Most changes have none.
	IntermediateStates []IntermediateState
	// UnrenderedStates are the units for which such a state could not be rendered here.
	UnrenderedStates []UnrenderedState

	head, base        *Side
	comparesRevisions bool
	// outcomes say for each object whether it is created, updated, kept or deleted.
	outcomes []*apply.Outcome
	// undecided are the removed objects whose content a dump lacks.
	undecided []model.Reference
	// prerequisites lazily finds the Secrets, hosts and IP pools that the changed pools need.
	prerequisites func() prerequisites
	// oldDefinitionRenders caches renderWithOldDefinition between the rounds of a comparison.
	oldDefinitionRenders map[string]*render.Unit
	// baseRef is the git revision of the base, if revisions are compared.
	baseRef string
}

// decideOutcomes decides what Flux or Argo CD does to each object of the paired units. It first finds the
// units that may prune before their own spec is updated, and those that can no longer sync.
func (c *Change) decideOutcomes(options apply.Options) error {
	if err := c.findDroppedByOldDefinitions(); err != nil {
		return err
	}
	hasAllUnits := !c.Live
	target.FindStops(c.Units, hasAllUnits)
	c.setOutcomes(apply.DecideAll(c.Units, options))
	return nil
}

func (c *Change) setOutcomes(outcomes []*apply.Outcome) {
	c.outcomes = outcomes
	c.prerequisites = sync.OnceValue(func() prerequisites { return findPrerequisites(outcomes) })
}

func (c *Change) fileChanged(name string) bool {
	_, changed := c.Files[name]
	return changed
}

// BaseIsComplete reports whether an object that the base lacks is known not to exist. That holds for a
// live cluster, a git revision, and the rendered output of a Flux or Argo CD object. A dump or a folder of
// manifests may be only an excerpt, unless the user passes --prune.
func (c *Change) BaseIsComplete() bool {
	isRenderedUnit := func(u *target.Unit) bool { return u.Definition != nil && !u.FromCluster && len(u.Objects) > 0 }
	return c.Live || c.comparesRevisions || c.Prune || c.base != nil && slices.ContainsFunc(c.Units.Base, isRenderedUnit)
}

// HasBase is false if nothing exists yet.
func (c *Change) HasBase() bool { return c.base != nil }

// BaseIsPlain reports whether the base is a cluster, a dump or manifests without units.
func (c *Change) BaseIsPlain() bool { return c.base != nil && c.base.Plain != nil }

// DesiredObjects returns the objects of all management clusters after the change, including Unaffected.
func (c *Change) DesiredObjects() []*model.Object {
	return append(lists.FlatMap(c.Scopes, func(s *Scope) []*model.Object { return s.Desired.All() }), c.Unaffected...)
}

// StoredObjects returns the objects of a base that is a cluster or a dump.
func (c *Change) StoredObjects() []*model.Object {
	if !c.BaseIsPlain() {
		return nil
	}
	return slices.Clone(c.Scopes[0].Base.All()) // Such a base is a single management cluster.
}

// ComparesRevisions reports whether both sides are revisions of the same paths.
func (c *Change) ComparesRevisions() bool { return c.comparesRevisions }

// Problems lists the files of plain input that could not be read.
func (c *Change) Problems() []model.Problem {
	if c.head.Plain == nil {
		return nil
	}
	return c.head.Plain.Problems()
}

// finish prepares the objects for the rules, once nothing more has to be rendered.
func (c *Change) finish() {
	for _, state := range c.IntermediateStates {
		state.Change.finish()
	}
	c.Stats = c.head.Stats()
	c.Scopes, c.Unaffected = c.scopes()
}
