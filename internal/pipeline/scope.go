package pipeline

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Scope has the objects that may be in one management cluster, before and after a change. The rules
// evaluate one scope at a time. If the folders prod and test both define the pool workers, each of them
// is a scope, and both also see the templates that they share.
type Scope struct {
	// Folder is the name of the scope in reports, such as "prod".
	Folder string
	// Desired and Base are the objects after and before the change. Base is nil if nothing exists yet.
	Desired, Base *model.Snapshot
	// RemovedPools are the Clusters and pools of Cluster API that may be deleted. Base omits them, because
	// they have no new state to be compared with.
	RemovedPools []*model.Object
	// RemovedTemplates are the classes and templates that may be deleted. Base keeps them, because they
	// describe the old machines of the pools that remain.
	RemovedTemplates []*model.Object
	// Alternatives have the changed definitions that Desired and Base hide. Unjudged are those beyond MaxAlternatives.
	Alternatives []Alternative
	Unjudged     []*apply.Outcome

	change          *Change
	orderedOutcomes []*apply.Outcome
	outcomes        map[model.Reference]*apply.Outcome
	deps            *manifest.Dependencies
	// affected are the objects that change, or that depend on one that does.
	affected map[model.Reference]bool
	// newlyForced are the objects for which the change turns on force, and those that depend on one.
	newlyForced map[model.Reference]bool
	// further backs Further, and hidesCopies has the names of which it has the copies of other targets.
	further     []*apply.Outcome
	hidesCopies map[model.Reference]bool
	// isAlternative is true for the scope of an Alternative.
	isAlternative bool
	// unreported are the objects that the rules may read, but that get no verdict or finding here.
	unreported map[model.Reference]bool
	// isDuplicated has the names that several scopes define, like workers above.
	isDuplicated map[model.Reference]bool
	// isAmbiguous backs Ambiguous. It lacks workers if the user checks only prod.
	isAmbiguous map[model.Reference]bool
}

// Reports reports whether this scope is the one that reports verdicts and findings for an object.
func (s *Scope) Reports(o *model.Object) bool { return !s.unreported[o.Reference()] }

// Ambiguous reports whether the user checks several objects of this name, so that reports must add Folder.
func (s *Scope) Ambiguous(ref model.Reference) bool { return s.isAmbiguous[ref] }

// Outcomes lists what a sync does to each object. It is empty for plain input, which needed no
// rendering.
func (s *Scope) Outcomes() []*apply.Outcome { return s.orderedOutcomes }

// Outcome is what happens to one object, nil if it is on neither side.
func (s *Scope) Outcome(ref model.Reference) *apply.Outcome { return s.outcomes[ref] }

// Further lists what happens to the scope's own definitions that Outcome hides. If prod and test both define a host
// but share no pool, they are one scope, whose Outcome is only that of prod.
func (s *Scope) Further() []*apply.Outcome {
	return lists.Filter(s.further, func(o *apply.Outcome) bool {
		return isInSelectedUnit(o) || o.Whole() == s.outcomes[o.Reference] && s.isInReport(o)
	})
}

// CopyName names the management cluster of an outcome, so that no two copies of an object share an approval. It
// does not depend on what the user selects. Only the first copy is named by Folder, as in earlier releases.
func (s *Scope) CopyName(o *apply.Outcome) string {
	switch o = o.Whole(); {
	case o == nil, o == s.outcomes[o.Reference] && (s.Folder != "" || !s.hidesCopies[o.Reference]):
		return s.Folder
	case o.Target.String() == s.Folder:
		return o.Target.ExplicitName()
	}
	return o.Target.String()
}

// Dependencies are the references between the objects of both sides.
func (s *Scope) Dependencies() *manifest.Dependencies { return s.deps }

// IsAffected reports whether an object changes, or something that it depends on does.
func (s *Scope) IsAffected(ref model.Reference) bool { return s.affected[ref] }

// Used reports whether a pool may refer to the object.
func (s *Scope) Used(o *model.Object) bool {
	return s.deps == nil || len(s.deps.Users(o.Reference())) > 1 // an object counts as its own user
}

// Deleted lists the objects of the base that are, or may be, deleted.
func (s *Scope) Deleted() []*model.Object {
	deleted := lists.Filter(s.orderedOutcomes, (*apply.Outcome).MayBeDeleted)
	return lists.FlatMap(deleted, func(o *apply.Outcome) []*model.Object { return o.Old })
}

// AsRendered returns an object as Helm or kustomize renders it, before any field takes its live value.
// For each field whose value cannot be read, such as an encrypted one, the map has a digest that changes
// when the value does. Both are nil for input that needed no rendering.
func (s *Scope) AsRendered(ref model.Reference) (*model.Object, map[string]string) {
	o := s.outcomes[ref]
	if o == nil || len(o.RenderedInHead) == 0 {
		return nil, nil
	}
	rendered := o.RenderedInHead[0]
	return rendered.Object.Object, UnreadableFieldDigests(rendered)
}

// UnreadableFieldDigests returns, by field, a digest of the inputs of each value that cannot be read.
func UnreadableFieldDigests(rendered target.DeliveredObject) map[string]string {
	releaseDigest := rendered.Unit.ChangeDigest // covers all inputs of the Helm release or Kustomization
	digests := map[string]string{}
	for _, unreadable := range rendered.Opaque {
		fieldDigest := unreadable.Token
		// A field without a digest of its own has an abbreviation of releaseDigest. That is of no use
		// here, because it also changes when a pool is merely scaled.
		if !strings.HasPrefix(releaseDigest, fieldDigest) { // The field has a digest of its own.
			digests[unreadable.Field] += fieldDigest
		}
	}
	return digests
}

// NodeContent lists the ConfigMaps and Secrets of a management cluster whose content reaches nodes.
func (s *Scope) NodeContent() map[model.Reference]bool {
	out := map[model.Reference]bool{}
	for _, side := range []*model.Snapshot{s.Desired, s.Base} {
		if side == nil {
			continue
		}
		for _, o := range slices.Concat(side.List(model.NodePoolKind, ""), side.List(manifest.HostedCluster, "")) {
			for _, ref := range kinds.NodeContent(o) {
				out[ref] = true
			}
		}
	}
	return out
}
