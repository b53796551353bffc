package arrival

import (
	"fmt"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// NewPlan decides which pools the wait command follows after a push. It takes the result of `check` for that
// push, and selects the pools that are created, deleted or scaled, or that may roll. Where `check` could not
// tell which pools are concerned, the plan says so in Unevaluated.
//
// selects is the user's filter, and may be nil.
func NewPlan(change *pipeline.Change, result *evaluate.Result, selects func(*model.Object) bool) (*Plan, error) {
	p := &planner{
		change: change, schemas: crd.NewCatalog(nil), edits: map[*apply.Outcome]*edit{},
		changesWithoutPool: map[string]evaluate.Change{}, hasUnknownEffect: map[string]bool{},
		usedByPool: map[*apply.Outcome]bool{}, unrendered: map[*target.Unit]bool{},
		refused: map[model.Reference]bool{},
	}
	p.recordUnknownEffects(result.Changes)
	p.recordFindings(result.Findings)
	p.recordRenderFailures(result.Gaps)

	if err := p.addConcernedPools(result); err != nil {
		return nil, err
	}
	// A pool that the push does not roll may be stuck in an earlier rollout, and now get the Secret or host it lacks.
	if err := p.addUnblockedPools(); err != nil {
		return nil, err
	}
	// The push may also edit node configuration that only pools outside the manifests use.
	for _, mgmt := range change.Scopes {
		p.addNodeConfigs(mgmt, selects)
	}

	// No pool in the manifests uses these objects, but one in the cluster may.
	for _, name := range slices.Sorted(maps.Keys(p.changesWithoutPool)) {
		c := p.changesWithoutPool[name]
		p.notEvaluated(c.Position, name+": "+c.Reason, "name the pools to wait for instead of using --filename")
	}
	p.noteRefusals()
	p.Notes = lists.Distinct(p.Notes)
	p.Unevaluated = lists.Distinct(p.Unevaluated)
	for _, u := range slices.Concat(change.Units.Head, change.Units.Base) {
		if !u.Pending { // It was rendered.
			p.Inputs = append(p.Inputs, u.InputFiles...)
		}
	}
	return &p.Plan, nil
}

// planner is the state of one call of NewPlan.
type planner struct {
	Plan
	// change has one Scope for each management cluster, and in it an Outcome for each object: its manifests
	// before and after the change, and what a sync does to it.
	change  *pipeline.Change
	schemas *crd.Catalog
	// edits caches the changed fields of each object, so that pools with a common template share one edit.
	edits map[*apply.Outcome]*edit

	// hasUnknownEffect has, as "Kind namespace/name", the changed objects that may or may not roll a pool.
	// Every pool that uses one is waited for.
	hasUnknownEffect map[string]bool
	// changesWithoutPool is a work list of such changes. Finding a pool that uses the object removes its
	// entry, and what remains is reported as not evaluated.
	changesWithoutPool map[string]evaluate.Change
	// unrendered are the charts and Kustomizations whose missing output may contain pools.
	unrendered map[*target.Unit]bool
	// refused are the objects whose edit the API server is expected to refuse.
	refused map[model.Reference]bool

	// usedByPool are the objects that a pool in the manifests uses, which addNodeConfigs therefore skips.
	usedByPool map[*apply.Outcome]bool
	// nonRolling are the pools that join the plan only if the change may unblock an earlier rollout.
	nonRolling []nonRollingPool
}

// recordUnknownEffects records the changes for which `check` could not tell what they do to machines.
func (p *planner) recordUnknownEffects(changes []evaluate.Change) {
	for _, c := range changes {
		switch {
		case c.Disposition == evaluate.NotCovered: // it belongs to another node manager, such as Karpenter
			p.Notes = append(p.Notes, c.Title()+" is not waited for: "+c.Reason)
		case c.Type == evaluate.Unit, c.OfUnit: // a whole HelmRelease or the like: see recordRenderFailures
		case c.Disposition == evaluate.Unaccounted: // no rule knows whether it replaces machines
			p.changesWithoutPool[c.Title()] = c
			p.hasUnknownEffect[c.Title()] = true
		}
	}
}

func (p *planner) recordFindings(findings []model.Finding) {
	for _, f := range findings {
		if f.Rule == "rollout/controller-changed" {
			p.Notes = append(p.Notes, f.Message+"; wait follows only the pools that this controller change is known to roll")
		}
		// A refused template rolls no pool, but it can keep the whole sync from happening.
		if evaluate.IsRefusal(&f) {
			p.refusals = append(p.refusals, f.Object.Reference()) // for the warnings of noteRefusals
			p.refused[f.Object.Reference()] = true                // for marking the object's entry in edits
		}
	}
}

func (p *planner) notEvaluated(at model.Position, what, how string) {
	if at.File != "" {
		what = fmt.Sprintf("%s:%d: %s", at.File, at.Line, what)
	}
	p.Unevaluated = append(p.Unevaluated, what+"; "+how)
}
