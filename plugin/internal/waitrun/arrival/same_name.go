package arrival

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/diff"
)

// verifySameChangeEverywhere checks a pool whose name occurs in several management clusters of one repository.
// wait polls a single cluster, and cannot tell which of them that is. So it fails unless the change does the
// same in all, as when a bootstrap cluster and its successor share their manifests.
func (p *planner) verifySameChangeEverywhere(predicted *rollout.Rollout, pool *Pool, mgmt *pipeline.Scope) error {
	folder := mgmt.Folder
	alike := true
	for _, other := range p.change.Scopes {
		if o := other.Outcome(pool.Definition); o == nil || !definesPool(other, o, predicted) {
			continue
		}
		folder = cmp.Or(folder, other.Folder)
		if !p.changesAlike(predicted, pool, mgmt, other) {
			alike = false
		}
	}
	if alike {
		return nil
	}

	advice := "name the folder of one management cluster with --filename"
	if folder != "" {
		advice += ", such as " + folder
	}
	return fmt.Errorf("%s is in several management clusters, and changes differently in them: %s", displayName(pool.Definition), advice)
}

// changesAlike reports whether the change does the same to a pool in two management clusters.
func (p *planner) changesAlike(predicted *rollout.Rollout, pool *Pool, mgmt, other *pipeline.Scope) bool {
	if mgmt.IsAffected(pool.Definition) != other.IsAffected(pool.Definition) {
		return false
	}
	effectIn := func(mgmt *pipeline.Scope) Effect {
		return effectOn(predicted, mgmt.Outcome(pool.Definition), mgmt.Outcome(pool.Cluster))
	}
	if effectIn(mgmt) != effectIn(other) {
		return false
	}

	for _, ref := range slices.Concat(dependenciesOf(predicted, pool, mgmt), dependenciesOf(predicted, pool, other)) {
		if !p.editOf(mgmt.Outcome(ref)).equal(p.editOf(other.Outcome(ref))) {
			return false
		}
	}
	return true
}

// equal compares two edits, either of which may be nil.
func (e *edit) equal(other *edit) bool {
	if e == nil || other == nil {
		return e == other
	}
	return e.created == other.created && slices.EqualFunc(e.fields, other.fields, field.equal)
}

func (f field) equal(other field) bool {
	if f.path.String() != other.path.String() {
		return false
	}
	return diff.Equal(f.old, other.old, manifestDiffRules{}) && diff.Equal(f.new, other.new, manifestDiffRules{})
}

func (p *Pool) hasSameName(other *Pool) bool {
	return p.Definition == other.Definition && p.Kind == other.Kind && p.Entry == other.Entry
}
