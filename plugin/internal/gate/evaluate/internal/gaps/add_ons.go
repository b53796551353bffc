package gaps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// AddOnsToTrace lists the untraced add-ons that something may depend on, in either revision. Their objects have
// unmarked stand-ins for hidden values, so the caller must render them again before the evaluation. Whatever then
// fails the gate has the same findings and digests as if no add-on had been left untraced.
func AddOnsToTrace(change *pipeline.Change, classEdits []ClassEdit, machineKinds kinds.Set) []*render.Unit {
	addOns := lists.Filter(change.Units.HeadAndBase(), func(u *target.Unit) bool { return slices.ContainsFunc(u.Gaps, render.Gap.IsUntracedAddOn) })
	if len(addOns) == 0 {
		return nil
	}

	gaps, _ := Find(change, classEdits, machineKinds) // The evaluation reports the error.
	blocking := lists.Filter(gaps, Gap.Blocks)
	// One approval covers all the units that an edit of a ClusterClass blocks, and its digest names each of them.
	needsEveryGap := slices.ContainsFunc(blocking, func(g Gap) bool { return !g.Changed })
	readers := findReaders(change, machineKinds)
	needed := findNeededObjects(change, machineKinds)

	var units []*render.Unit
	for _, u := range addOns {
		// A changed gap blocks if it lists, for example, the values Secret of a release with pools.
		blocks := slices.ContainsFunc(blocking, func(g Gap) bool { return g.Unit.IsVersionOf(u) })
		mayBeDeleted := u.InBothRevisions() && !u.DeletionRisk.IsZero()
		objects := u.Objects
		if u.InBothRevisions() {
			objects = slices.Concat(objects, u.OtherSide.Objects) // A cluster has them under their real names.
		}
		isUsed := slices.ContainsFunc(objects, readers.mayRead) || slices.ContainsFunc(objects, needed.has)
		if needsEveryGap || blocks || mayBeDeleted || isUsed || needed.mayChangeWith(u) {
			units = append(units, u.Unit)
		}
	}
	return units
}

// objectReaders knows which objects the rules and the renderer may read.
type objectReaders struct {
	machineKinds kinds.Set
	// inMachineSpecs has every string in the spec of a machine-related object. Any may name a Secret.
	inMachineSpecs map[string]bool
	// unitInputs are the ConfigMaps, Secrets and other objects that units take values from.
	unitInputs []kinds.Link
}

func findReaders(change *pipeline.Change, machineKinds kinds.Set) objectReaders {
	r := objectReaders{machineKinds: machineKinds, inMachineSpecs: map[string]bool{}}
	objects := change.StoredObjects()
	for _, u := range change.Units.HeadAndBase() {
		for _, o := range u.Objects {
			objects = append(objects, o.Object)
		}
		for _, ref := range u.LookedUpObjects {
			if ref != render.ClusterSecrets { // No untraced add-on has one.
				r.unitInputs = append(r.unitInputs, kinds.Link{Group: ref.Group, Kind: ref.Kind, Name: ref.Name})
			}
		}
		for _, gap := range u.Gaps {
			r.unitInputs = append(r.unitInputs, gap.MayRead.Objects...)
		}
	}
	r.unitInputs = lists.Distinct(r.unitInputs)

	for _, o := range objects {
		if machineKinds.ShapesMachines(o) {
			manifest.VisitScalars(o.Find("spec"), func(v model.Value) { r.inMachineSpecs[v.Text()] = true })
		}
	}
	return r
}

func (r objectReaders) mayRead(o *render.Object) bool {
	ref := kinds.SecretOf(o.Object) // An ExternalSecret is read through the Secret that it makes.
	isInput := func(input kinds.Link) bool { return input.Names(ref) }
	return r.inMachineSpecs[ref.Name] || kinds.AnyHasKind(r.machineKinds, o.GroupKind()) || slices.ContainsFunc(r.unitInputs, isInput)
}
