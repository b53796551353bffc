package explainrun

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// A MachineSet or Machine is standalone if no pool manages it. It has no health here, so a report names
// it instead of leaving it out in silence.

// maxStandaloneNames is how many objects of a kind a note names.
const maxStandaloneNames = 5

// standaloneNotes returns a "not evaluated" note for the standalone MachineSets that the query covers,
// and another for such Machines.
func standaloneNotes(sc scope) []model.NotEvaluated {
	var notes []model.NotEvaluated
	for _, kind := range []model.GroupKind{model.MachineSetKind, machineKind} {
		found := lists.Filter(sc.snapshot.List(kind, sc.query.namespace), func(o *model.Object) bool {
			return isStandalone(o) && asksAboutClusterOf(sc, o)
		})
		if len(found) == 0 {
			continue
		}

		names := lists.Map(found, func(o *model.Object) string { return o.Namespace + "/" + o.Name })
		because := kind.Kind + " " + names[0] + " belongs to no pool, so its health is not judged"
		if len(names) > 1 {
			because = "the " + kind.Kind + "s " + lists.JoinAtMost(names, maxStandaloneNames) + " belong to no pool, so their health is not judged"
		}
		notes = append(notes, model.NotEvaluated{ID: "standalone-machines", Because: because, How: standaloneAdvice(found[0])})
	}
	return notes
}

func standaloneAdvice(o *model.Object) string {
	return "read the conditions with " +
		shell.Command("kubectl describe %s.%s %s -n %s", strings.ToLower(o.Kind), o.Group(), o.Name, cmp.Or(o.Namespace, "default")) + model.ContextFlag(o)
}

// ownerNameLabels name an object's owner, also in a dump without owner references.
var ownerNameLabels = []string{
	wellknown.MachineDeploymentNameLabel,
	wellknown.MachinePoolNameLabel,
	"cluster.x-k8s.io/control-plane-name",
}

// isStandalone reports whether a MachineSet or Machine has no owner but its Cluster.
func isStandalone(o *model.Object) bool {
	for _, owner := range o.Find("metadata", "ownerReferences").Items() {
		if owner.Find("kind").Text() != model.ClusterKind.Kind {
			return false
		}
	}
	for _, label := range ownerNameLabels {
		if _, labelled := o.Label(label); labelled {
			return false
		}
	}

	// A MachineSet can have this label with its own name.
	if _, inMachineSet := o.Label(wellknown.MachineSetNameLabel); inMachineSet && o.GroupKind() == machineKind {
		return false
	}

	// A NodePool that updates in place has a MachineSet without a MachineDeployment.
	_, ofNodePool := nodepool.Owner(o)
	return !ofNodePool
}

// standaloneRoot returns the object itself if it is standalone, or else the standalone MachineSet that
// owns it. It returns nil if a pool manages the object, or may do so.
func standaloneRoot(s *model.Snapshot, o *model.Object) *model.Object {
	if isStandalone(o) {
		return o
	}
	for _, owner := range o.Find("metadata", "ownerReferences").Items() {
		set, found := s.Get(model.RefKind(owner), o.Namespace, owner.Find("name").Text())
		if found && set.GroupKind() == model.MachineSetKind && isStandalone(set) {
			return set
		}
	}
	return nil
}

// asksAboutClusterOf reports whether the query asks about all pools of an object's cluster, rather than
// about single pools or other clusters.
func asksAboutClusterOf(sc scope, o *model.Object) bool {
	q := sc.query
	cluster := clusterNameOf(o)
	if q.hostedCluster != "" || !q.passesFilters(o, cluster) {
		return false
	}
	if q.isCandidate != nil && !q.isCandidate(o) {
		return false
	}

	namesCluster := slices.ContainsFunc(sc.resolvedNames, func(n poolname.Ref) bool {
		return n.NamesCluster() && n.Selects(poolname.Of(o, cluster))
	})
	return len(q.names) == 0 || namesCluster
}
