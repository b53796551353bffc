package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// The input may be written for an older or newer Cluster API than the one that is compiled in, whose
// code would refuse it. This file finds retired API versions and inline templates. A pool that such
// input edits gets the verdict "unknown", with a note on why.

// hasRetiredAPIVersion reports whether an object has an API version that Cluster API no longer converts.
func hasRetiredAPIVersion(o *model.Object) bool {
	isClusterAPIKind := o.Group() == wellknown.ClusterAPIGroup || strings.HasPrefix(o.Kind, "Kubeadm")
	alpha := o.Version() == "v1alpha3" || o.Version() == "v1alpha4"
	return isClusterAPIKind && alpha
}

// targetsOlderClusterAPI reports whether both the old and the new object use a retired API version. If
// only the new one does, that is a mistake, which admission refuses.
func targetsOlderClusterAPI(old, changed *model.Object) bool {
	if !hasRetiredAPIVersion(changed) {
		return false
	}
	return old == nil || hasRetiredAPIVersion(old)
}

// onlyReplicasDiffer reports whether the specs are otherwise equal. Scaling replaces no machine in any
// API version.
func onlyReplicasDiffer(old, changed *model.Object) bool {
	list, err := findEdits(old.Get("spec"), changed.Get("spec"))
	return err == nil && !slices.ContainsFunc(list, func(e edit) bool { return e.value().Path() != "spec.replicas" })
}

func retiredVersionNote(o *model.Object) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "cluster-api-version", Because: o.Kind + " " + o.Name + " uses " + o.APIVersion + ", which Cluster API " + ClusterAPI + " does not serve",
		How: "migrate the manifest to v1beta1 or v1beta2",
	}
}

// hasInlineTemplates reports whether a ClusterClass embeds a template, as v1.15 allows.
func hasInlineTemplates(class *model.Object) bool {
	spec := class.Get("spec")
	slots := []model.Value{spec.Get("infrastructure"), spec.Get("controlPlane"), spec.Get("controlPlane", "machineInfrastructure")}
	for _, workerKind := range model.WorkerLists {
		for _, worker := range spec.Get("workers", workerKind.Field).Items() {
			slots = append(slots, worker.Get("bootstrap"), worker.Get("infrastructure"), worker.Get("template", "bootstrap"), worker.Get("template", "infrastructure"))
		}
	}
	return slices.ContainsFunc(slots, func(slot model.Value) bool { return slot.Get("template").IsMap() })
}

// unsupportedNote returns a note if the objects of a topology cannot be generated.
func (t *topology) unsupportedNote() (model.NotEvaluated, bool) {
	if targetsOlderClusterAPI(t.storedCluster, t.new) {
		return retiredVersionNote(t.new), true
	}
	if note, incomparable := model.WhyIncomparable(t.old, t.new); incomparable {
		return note, true // patches can depend on the unresolved version
	}

	for _, b := range []*blueprint{t.after.blueprint, t.before.blueprint} {
		if b != nil && b.hasInlineTemplates {
			return model.NotEvaluated{
				ID: "cluster-api-version", Because: "ClusterClass " + b.class.Namespace + "/" + b.class.Name + " has inline templates, which Cluster API " + ClusterAPI + " cannot evaluate",
				How: "use templateRef, or try the change on a test cluster",
			}, true
		}
	}
	return model.NotEvaluated{}, false
}

// decideWithoutGenerating gives verdicts without generating objects. A pool does not roll if its inputs are
// unchanged, and is unknown otherwise.
func (t *topology) decideWithoutGenerating(note model.NotEvaluated) {
	// Skip admission if the class changes, because the webhook would then compare template references.
	changesClass := t.hadTopology() && classOf(t.old) != classOf(t.new)
	if t.isClusterInInput() && !changesClass {
		t.refusals, t.applyOrder = t.assessment.admitCluster(t.new, t.storedCluster)
	}
	t.addPools()
	for _, p := range t.pools {
		switch {
		case t.isRefused():
			p.setOutcome(refused(nil))
		case t.addsPoolToTopology(p), t.isUntouched(p):
			p.setOutcome(unchanged())
		default:
			p.setOutcome(unknown(note))
		}
	}
	t.addRemovedPools()
}

// addsPoolToTopology reports whether the pool's entry, or the whole topology, is new.
func (t *topology) addsPoolToTopology(p *pool) bool {
	if !t.hadTopology() {
		return true
	}
	return p.isWorkerEntry() && !workerEntries(t.old)[p.key].Present()
}

// isUntouched reports whether the change neither edits a pool's inputs, nor releases earlier edits by
// ending a pause or deferral.
func (t *topology) isUntouched(p *pool) bool {
	if !t.samePoolInputs(p) || t.editsMetadata() {
		return false
	}
	if t.deferrals[p.key] == resumedMaybeBehind {
		return false // its upgrade is no longer deferred, and the base does not show whether it is behind
	}
	isResumed := !t.resumeReason(p).IsZero()
	return !isResumed
}
