package references

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A pool whose template does not exist cannot begin the rollout that its reference asks for. The
// change that adds the template begins it, although it does not edit the pool.

// addedPart is a template or other object that the change adds for a pool which already names it.
type addedPart struct {
	from *model.Object
	part kinds.Part
}

// partAdded can reach a baseline, so edit only its text.
var partAdded = wording.Phrase{
	Key:  "the change adds %s %s, which %s %s already refers to, so a rollout that was waiting for this object may start",
	Text: "the change adds %s %s, which %s %s already refers to, so a rollout that was waiting for this object may start",
}

func (s addedPart) reason() wording.Reason {
	return partAdded.With(s.part.Kind, s.part.Name, s.from.Kind, s.from.Name)
}

// addsMissingPart reports whether the change adds a part that the pool or control plane `from` was
// missing. Classes and Clusters are skipped, since the verdicts of a topology compare their templates
// themselves.
func (f *follower) addsMissingPart(from *model.Object, part kinds.Part) bool {
	mgmt := f.Mgmt
	ref := part.Reference
	switch {
	case mgmt.FindInBase(ref) != nil, mgmt.FindInDesired(ref) == nil:
		return false
	case from.Group() == wellknown.ClusterAPIGroup && kinds.RoleOf(from.GroupKind()) != kinds.Pool:
		return false
	case !mgmt.BaseIsComplete && !f.clusterLacks(ref), f.baseReadWasRefused(ref.GroupKind), f.Unrendered.Base:
		return false // the base does not show that it was missing
	case part.HasForeignGroup() && !mgmt.Change.Live && !mgmt.Change.ComparesRevisions():
		return false // a snapshot leaves out such kinds
	}
	return !f.baseIndex().mayContain(from, ref) && !f.baseIndex().embeds(ref)
}

// markUnknown makes the verdict unknown for each pool that gets a missing part, unless it already rolls
// or is refused.
func (f *follower) markUnknown(added []addedPart) ([]verdict.Pool, []model.NotEvaluated) {
	pools := f.Pools
	if len(added) == 0 {
		return pools, nil
	}

	verdicts := map[model.Reference]verdict.Pool{}
	for _, p := range pools {
		verdicts[verdict.DefinitionOf(p.Rollout)] = p
	}

	var notes []model.NotEvaluated
	for _, s := range added {
		p, hasVerdict := verdicts[s.from.Reference()]
		if !hasVerdict {
			if !f.Mgmt.NeedsVerdict(s.from) {
				continue
			}
			p = f.newVerdict(s.from)
			verdicts[s.from.Reference()] = p
			pools = append(pools, p)
		}

		if rolloutMayStart(p) {
			note := f.addedPartNote(s)
			p.Revise(verdict.Revision{Rolls: rollout.Unknown, Reason: s.reason()})
			notes = append(notes, note)
		}
	}

	verdict.Sort(pools)
	return pools, notes
}

func rolloutMayStart(p verdict.Pool) bool {
	if p.Empty() || p.How != "" {
		return false
	}
	return p.Rolls == rollout.No || p.Rolls == rollout.Unknown
}

// newVerdict returns a "does not roll" verdict for a pool that only the base has, to which the rules gave none.
func (f *follower) newVerdict(o *model.Object) verdict.Pool {
	return verdict.Of(&rollout.Rollout{
		Group: o.Group(), Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Cluster: f.clusters().Of(o),
		Rolls: rollout.No, Because: []rollout.Cause{}, Machines: poolspec.SizeOf(o).Replicas.Count(),
		Inputs: lists.Map(kinds.Parts(o), func(p kinds.Part) model.Reference { return p.Reference }),
	})
}

func (f *follower) addedPartNote(s addedPart) model.NotEvaluated {
	how := delivered.ReviewAdvice
	if !f.clusterLacks(s.part.Reference) {
		how = "use --base live to see whether the object already exists in the cluster, or " + how
	}
	return model.NotEvaluated{
		ID: "template-added", Object: s.from.Ref(), How: how,
		Because: s.reason().String(),
	}
}
