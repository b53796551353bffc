// Package references follows the references of pools, control planes, classes and Clusters to their
// parts (templates and infrastructure objects). It reports those that no longer resolve or never did,
// and makes the verdict of a pool unknown if its reference begins to resolve.
//
// A template that a pool names must exist, or the pool cannot make a machine. The same holds for
// control planes, ClusterClasses and the objects that a Cluster names.
//
//   - If you prune a template that is still named, the gate fails with rollout/missing-template. If the
//     deletion is not certain, the pool is unknown.
//   - If you name a template that the cluster lacks, with "--base live" or in a preflight, the gate
//     fails with the same rule.
//   - If you name a template that the repository lacks, the gate fails if the repository had the previous
//     one, and warns if it has the pool's other templates.
//     Otherwise the template is taken to come from elsewhere.
//   - If you add a template that a pool already names, the gate says unknown, because a rollout that
//     waited for it may now start. Approve it, or use "--base live" if the cluster has it already.
//
// A template may move to another unit, stay in the cluster, or go together with its pool.
package references

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Follow looks at each reference that exists after the change.
func Follow(in Input) Result {
	mgmt := in.Mgmt
	c := &checker{Input: in}
	c.baseIndex = sync.OnceValue(func() *objectIndex { return newObjectIndex(mgmt.Base) })
	c.headIndex = sync.OnceValue(func() *objectIndex { return newObjectIndex(mgmt.Desired) })
	c.unused = sync.OnceValue(func() unusedObjects { return findUnused(mgmt) })
	c.deleted = sync.OnceValue(func() map[model.Reference]bool { return deletedPools(in.Pools) })
	c.clusters = sync.OnceValue(func() model.Clusters { return findClusters(mgmt) })

	var found model.Result
	var added []addedPart
	for _, referrer := range c.referrers() {
		oldParts := kinds.Parts(mgmt.Base.Find(referrer.Reference()))
		for _, part := range kinds.Parts(referrer) {
			isNewReference := !kinds.ContainsPart(oldParts, part.Reference)
			if missing, isBroken := c.unresolved(referrer, part, isNewReference); isBroken {
				found.Findings = append(found.Findings, delivery.MissingTemplate(missing))
			} else if !isNewReference && c.addsMissingPart(referrer, part) {
				added = append(added, addedPart{referrer: referrer, part: part})
			}
		}
	}

	pools, notes := c.markUnknown(added)
	found.NotEvaluated = notes
	return Result{Pools: pools, Report: found}
}

// Unrendered says which revision has a changed release that could not be rendered,
// and so may deliver any object.
type Unrendered struct{ Head, Base bool }

// Input is one management cluster, with verdicts that already show which pools are deleted.
type Input struct {
	Mgmt management.Cluster
	// Follow modifies Pools; read those of its Result afterwards.
	Pools []verdict.Pool
	// WithoutOutput are the releases that no longer render. Their objects only look deleted.
	WithoutOutput delivered.UnitsWithoutOutput
	Unrendered    Unrendered
	// IsGated is true if the user has set a limit such as --require-approval.
	IsGated bool
}

// Result has the revised verdicts, and the findings and notes about references.
type Result struct {
	Pools  []verdict.Pool
	Report model.Result
}

type checker struct {
	Input
	// These are computed when first needed, since most changes leave all references alone.
	baseIndex, headIndex func() *objectIndex
	unused               func() unusedObjects
	deleted              func() map[model.Reference]bool
	clusters             func() model.Clusters
}

// referrers lists the reported objects with hand-written references, as they are after the change.
func (c *checker) referrers() []*model.Object {
	var out []*model.Object
	for _, o := range kinds.ObjectsWithParts(c.Mgmt.Desired, c.Mgmt.Base) {
		isOldVersion := c.Mgmt.Latest(o.Reference()) != o
		if isOldVersion || hasGeneratedReferences(o) || c.Mgmt.IsUnaffected(o.Reference()) {
			continue
		}
		if c.Mgmt.ShouldReport(o) {
			out = append(out, o)
		}
	}
	return out
}

// hasGeneratedReferences reports whether a controller writes the object's references, and creates their targets.
func hasGeneratedReferences(o *model.Object) bool {
	if _, owned := o.Label(wellknown.TopologyOwnedLabel); owned {
		return true
	}
	if o.Kind == "MachineSet" {
		return o.Find("metadata", "ownerReferences").Exists()
	}
	return o.GroupKind() == model.ClusterKind && o.Find("spec", "topology").Exists()
}

// isBeingDeleted reports whether an object is, or may be, deleted, by itself or with its Cluster.
func (c *checker) isBeingDeleted(o *model.Object) bool {
	if c.deleted()[o.Reference()] || conditions.IsDeleting(o) {
		return true
	}

	cluster := model.Reference{GroupKind: model.ClusterKind, Namespace: o.Namespace, Name: c.clusters().Of(o)}
	return isRemoved(c.Mgmt.Scope.Outcome(o.Reference())) || isRemoved(c.Mgmt.Scope.Outcome(cluster))
}

// isRemoved reports whether an object may be deleted for good. It is false for one that moves to
// another unit, which creates it again. The outcome may be nil.
func isRemoved(o *apply.Outcome) bool {
	if !o.MayBeDeleted() {
		return false
	}
	return len(o.Desired) == 0 || o.DeletedWithContainer() // such as its Namespace
}

func deletedPools(pools []verdict.Pool) map[model.Reference]bool {
	out := map[model.Reference]bool{}
	for _, p := range pools {
		if p.How == rollout.Deleted {
			out[verdict.DefinitionOf(p.Rollout)] = true
		}
	}
	return out
}

func findClusters(mgmt management.Cluster) model.Clusters {
	if mgmt.Base == nil {
		return model.FindClusters(mgmt.Desired)
	}
	return model.FindClusters(mgmt.Base.With(mgmt.Scope.RemovedPools...), mgmt.Desired)
}

func (c *checker) baseReadWasRefused(gk model.GroupKind) bool {
	if c.Mgmt.Base == nil {
		return false
	}
	return slices.ContainsFunc(c.Mgmt.Base.Problems(), func(p model.Problem) bool { return p.Kind == gk })
}

// absenceIsCertain reports whether an object that the base lacks is known not to be in the cluster.
func (c *checker) absenceIsCertain(ref model.Reference) bool {
	change := c.Mgmt.Change
	if change.Live {
		return true
	}
	// A dump proves it if it has the full list of that kind.
	return change.BaseIsPlain() && c.Mgmt.Base.Complete(ref.GroupKind, ref.Namespace)
}
