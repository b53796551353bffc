package rules

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// repair is a document of the base that the rules cannot read, and that the change corrects:
//
//	Monday   A commit raises a pool's version, and drops the "---" after the pool.
//	Tuesday  The change that is being checked restores the separator.
//
// The change is not to blame for the fault. But the pool only looks new, and may roll when it is applied.
type repair struct {
	old *model.Object
	// fault completes the sentence "the manifest ...".
	fault string
	// objects are what the document becomes.
	objects []*model.Object
}

var unreadableInBase = wording.New("the base has a damaged manifest", "the change repairs a manifest, and it is unknown what the cluster has instead")

func findRepairs(mgmt management.Cluster) []repair {
	if mgmt.Base == nil {
		return nil
	}
	return lists.FilterMap(slices.Concat(mgmt.Base.All(), mgmt.Scope.RemovedPools), func(old *model.Object) (repair, bool) {
		switch {
		case model.JoinsDocuments(old):
			return separatorRepair(mgmt, old)
		case len(old.Duplicates) > 0:
			return duplicateKeyRepair(mgmt, old)
		}
		return kindRepair(mgmt, old)
	})
}

// separatorRepair finds the objects that the base has in one document. If the change removes one that may
// have machines, it is no repair, because no verdict would report that deletion.
func separatorRepair(mgmt management.Cluster, old *model.Object) (repair, bool) {
	values := map[string][]model.Value{}
	for key, v := range old.Fields() {
		values[key] = append(values[key], v)
	}
	count := len(values["kind"])
	if len(values["apiVersion"]) != count || len(values["metadata"]) != count || isStillDamaged(mgmt, old) {
		return repair{}, false
	}

	found := repair{old: old, fault: `lacks a "---" between two objects`}
	for i := range count {
		gk := (&model.Object{APIVersion: values["apiVersion"][i].Text(), Kind: values["kind"][i].Text()}).GroupKind()
		name, namespace := values["metadata"][i].Find("name").Text(), values["metadata"][i].Find("namespace").Text()
		successors := lists.Filter(mgmt.Desired.List(gk, namespace), func(o *model.Object) bool { return o.Name == name })
		removalHasVerdict := i == count-1 && kinds.HasVerdict(gk) // The document counts as an object of its last kind.
		if len(successors) == 0 && !removalHasVerdict && (kinds.DescribesMachines(gk) || manifest.DefinesUnit(gk)) {
			return repair{}, false
		}
		found.objects = append(found.objects, successors...)
	}
	return found, true
}

func isStillDamaged(mgmt management.Cluster, old *model.Object) bool {
	o := mgmt.Desired.Find(old.Reference())
	outcome := mgmt.Scope.Outcome(old.Reference())
	isOnlyKept := outcome != nil && len(outcome.RenderedInHead) == 0 // Without pruning, the old manifest stays desired.
	return o != nil && len(o.Duplicates) > 0 && !isOnlyKept
}

func duplicateKeyRepair(mgmt management.Cluster, old *model.Object) (repair, bool) {
	found := repair{old: old, fault: "has the key " + old.Duplicates[0].Path + " twice"}
	if o := mgmt.Desired.Find(old.Reference()); o != nil && !mgmt.IsUnaffected(old.Reference()) {
		found.objects = []*model.Object{o}
	}
	return found, !isStillDamaged(mgmt, old)
}

// kindRepair finds the object whose kind the base misspells, as in Machinedeployment.
func kindRepair(mgmt management.Cluster, old *model.Object) (repair, bool) {
	damage, isDamaged := manifest.DamageOf(old)
	if !isDamaged {
		return repair{}, false
	}
	ref := model.Reference{GroupKind: damage.Intended, Namespace: old.Namespace, Name: old.Name}
	o := mgmt.Desired.Find(ref)
	return repair{old: old, fault: "has a mistyped kind or apiVersion", objects: []*model.Object{o}}, o != nil && mgmt.IsNew(ref)
}

// withRepairsUnknown keeps the repaired objects, and the pools that depend on them, from passing as new
// or unchanged.
func withRepairsUnknown(mgmt management.Cluster, machineKinds kinds.Set, repairs []repair, out Output) Output {
	for _, r := range repairs {
		for _, o := range r.objects {
			if outcome := mgmt.Scope.Outcome(o.Reference()); outcome != nil && machineKinds.ShapesMachines(o) {
				out.Ambiguous = append(out.Ambiguous, outcome)
			}
			pools := lists.Filter(out.Pools, func(p verdict.Pool) bool { return p.Rolls == rollout.No && mayDependOn(mgmt, p, o) })
			for _, p := range pools {
				p.Revise(verdict.Revision{Rolls: rollout.Unknown, How: p.How, Reason: unreadableInBase})
			}
			if len(pools) > 0 {
				out.NotEvaluated = append(out.NotEvaluated, r.note(o))
			}
		}
	}
	return out
}

func mayDependOn(mgmt management.Cluster, p verdict.Pool, o *model.Object) bool {
	pool, ref := verdict.DefinitionOf(p.Rollout), o.Reference()
	if manifest.DefinesUnit(ref.GroupKind) {
		return mgmt.IsNew(ref) && mgmt.IsNew(pool) // The base lacks all that the HelmRelease or Application delivers.
	}
	return ref == pool || ref == verdict.ClusterOf(p.Rollout) || slices.Contains(p.Inputs, ref)
}

func (r repair) note(o *model.Object) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "ambiguous", Object: o.Ref(),
		Because: fmt.Sprintf("in the base, %s %s, so it is unknown what the cluster has", r.old.Origin.File, r.fault),
		How:     "compare with the cluster or with a commit before that mistake, and then approve the change",
	}
}
