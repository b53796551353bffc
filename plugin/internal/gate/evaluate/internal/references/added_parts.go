package references

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A change can start a rollout without editing the pool:
//
//	Monday   A commit points a MachineDeployment at a new template, but forgets to add that. The pool waits.
//	Tuesday  The change that is being checked adds the template, and the pool rolls.
//
// The template may also have been applied by hand in between, so such a pool's verdict is unknown.

// addedPart is a template or other object that the change adds for a pool which already names it.
type addedPart struct {
	referrer *model.Object
	part     kinds.Part
}

// partAdded has a Key by which users' baselines match the finding, so edit only its Text.
var partAdded = wording.Phrase{
	Key:  "the change adds %s %s, which %s %s already refers to, so a rollout that was waiting for this object may start",
	Text: "the change adds %s %s, which %s %s already refers to, so a rollout that was waiting for this object may start",
}

func (addition addedPart) reason() wording.Reason {
	return partAdded.With(addition.part.Kind, addition.part.Name, addition.referrer.Kind, addition.referrer.Name)
}

// addsMissingPart reports whether the change adds a part that a pool or control plane was
// missing. Classes and Clusters are skipped, since the verdicts of a topology compare their templates
// themselves.
func (c *checker) addsMissingPart(referrer *model.Object, part kinds.Part) bool {
	isAdded := c.Mgmt.Base.Find(part.Reference) == nil && c.Mgmt.Desired.Find(part.Reference) != nil
	if !isAdded {
		return false
	}
	isClassOrCluster := referrer.Group() == wellknown.ClusterAPIGroup && kinds.RoleOf(referrer.GroupKind()) != kinds.Pool
	if isClassOrCluster {
		return false
	}
	mayHaveExisted := c.baseMayOmit(part) || c.baseMayHaveInOtherForm(referrer, part.Reference)
	return !mayHaveExisted
}

// baseMayOmit reports whether a part that the base lacks may have existed all the same.
func (c *checker) baseMayOmit(part kinds.Part) bool {
	listsAllOfKind := c.Mgmt.BaseIsComplete || c.absenceIsCertain(part.Reference)
	hasUnrenderedRelease := c.Unrendered.Base
	if !listsAllOfKind || c.baseReadWasRefused(part.GroupKind) || hasUnrenderedRelease {
		return true
	}
	// A saved snapshot leaves out the kinds in a provider's own API group.
	mayBeSnapshot := !c.Mgmt.Change.Live && !c.Mgmt.Change.ComparesRevisions()
	return mayBeSnapshot && part.HasForeignGroup()
}

// baseMayHaveInOtherForm covers what a lookup by name misses: a manifest whose name has a ${variable} or whose
// namespace is unknown (mayContain), and one inside another object (embeds).
func (c *checker) baseMayHaveInOtherForm(referrer *model.Object, ref model.Reference) bool {
	return c.baseIndex().mayContain(referrer, ref) || c.baseIndex().embeds(ref)
}

// markUnknown makes the verdict unknown for each pool that gets a missing part, unless it already rolls
// or is refused. A verdict.Pool wraps a pointer, so revising a copy also revises the entry in pools.
func (c *checker) markUnknown(added []addedPart) ([]verdict.Pool, []model.NotEvaluated) {
	pools := c.Pools
	if len(added) == 0 {
		return pools, nil
	}

	verdicts := map[model.Reference]verdict.Pool{}
	for _, p := range pools {
		verdicts[verdict.DefinitionOf(p.Rollout)] = p
	}

	var notes []model.NotEvaluated
	for _, addition := range added {
		p, hasVerdict := verdicts[addition.referrer.Reference()]
		if !hasVerdict {
			if !c.Mgmt.NeedsVerdict(addition.referrer) {
				continue
			}
			p = c.newVerdict(addition.referrer)
			verdicts[addition.referrer.Reference()] = p
			pools = append(pools, p)
		}

		if rolloutMayStart(p) {
			note := c.addedPartNote(addition)
			p.Revise(verdict.Revision{Rolls: rollout.Unknown, Reason: addition.reason()})
			notes = append(notes, note)
		}
	}

	verdict.Sort(pools)
	return pools, notes
}

// rolloutMayStart is false for a pool without machines, and for one whose verdict already says what happens.
func rolloutMayStart(p verdict.Pool) bool {
	if p.UnderWay {
		return true // That rollout has been waiting for the missing part.
	}
	isRolledOrDeleted := p.How != "" // such as Replace or Deleted
	if p.Empty() || isRolledOrDeleted {
		return false
	}
	return p.Rolls == rollout.No || p.Rolls == rollout.Unknown
}

// newVerdict returns a "does not roll" verdict for a pool that only the base has, to which the rules gave none.
func (c *checker) newVerdict(o *model.Object) verdict.Pool {
	return verdict.Of(&rollout.Rollout{
		Group: o.Group(), Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Cluster: c.clusters().Of(o),
		Rolls: rollout.No, Because: []rollout.Cause{}, Machines: poolspec.SizeOf(o).Replicas.Count(),
		Inputs: lists.Map(kinds.Parts(o), func(p kinds.Part) model.Reference { return p.Reference }),
	})
}

func (c *checker) addedPartNote(addition addedPart) model.NotEvaluated {
	how := model.ReviewAdvice
	// Only the live cluster, or a dump with all objects of the kind, shows that nobody applied it by hand.
	if !c.absenceIsCertain(addition.part.Reference) {
		how = "use --base live to see whether the object already exists in the cluster"
	}
	return model.NotEvaluated{
		ID: "template-added", Object: addition.referrer.Ref(), How: how,
		Because: addition.reason().String(),
	}
}
