package evaluate

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// riskOf says how a changed file may affect machines although no rendered output shows it, or returns nil.
// That happens if a script applies the file, passes it to helm, or runs it through ytt.
//
// A file inherits the result of the chart or kustomization that reads it: Evaluated if its verdicts were
// computed, and Unaccounted if its effect is unknown.
func (d scriptInputDetector) riskOf(name string, use fileUse) *fileRisk {
	if use.inherits(Unaccounted) || use.inherits(Excluded) {
		return nil // It already fails the gate, or is excluded, with its chart or kustomization.
	}
	if use.onlyByUnappliedUnits() { // The kustomization in its folder does not list it.
		return d.riskThroughYtt(name)
	}

	file := d.change.Files[name]
	switch {
	case use.inherited == nil: // No chart or kustomization reads the file.
		if object := changedMachineObject(d.change, file, d.machineKinds); object != "" {
			return d.unrenderedEditRisk(file, object, nothingReads+" the file")
		}
		return cmp.Or(d.riskThroughYtt(name), d.riskOfUnreferencedFile(name), d.riskForOtherManagers(name, anyUnit))
	case use.inherits(Evaluated) && file.IsChartData(): // It is applied only if a template outputs it.
		if object := editMissingFromOutput(d.change, name, d.machineKinds); object != "" {
			return d.unrenderedEditRisk(file, object, "the rendered output of its chart does not show the edit")
		}
	case use.inherits(Evaluated) && isUnusedChartFile(d.change, name):
		return cmp.Or(d.riskThroughYtt(name), d.riskAsValuesOfOwnChart(name), d.riskForOtherManagers(name, readsFile(name)))
	}
	return d.riskThroughYtt(name)
}

func (d scriptInputDetector) unrenderedEditRisk(file pipeline.ChangedFile, object, whyUnseen string) *fileRisk {
	return &fileRisk{
		reason: "this file changes " + object + ", but " + whyUnseen,
		how:    model.Advise(d.howToEvaluate(file) + ", or leave the file out with --ignore if it affects no machines"),
	}
}

// howToEvaluate offers --filename only for whole manifests. A second definition of a pool would then pass as a new
// pool of another management cluster, so that needs the cluster as its base.
func (d scriptInputDetector) howToEvaluate(file pipeline.ChangedFile) string {
	before, after := file.Manifests()
	isRedefinition := func(o *model.Object) bool {
		return findInFile(before, o) == nil &&
			slices.ContainsFunc(d.change.Scopes, func(s *pipeline.Scope) bool { return s.Base.Find(o.Reference()) != nil })
	}
	switch {
	case len(objectsOf(after)) == 0, after.Err != nil:
		return model.ReviewAdvice
	case slices.ContainsFunc(after.Objects, isRedefinition):
		return "make the edit in the manifest that already defines the object; if you apply this file yourself, check it with -f FILE --base live"
	}
	return "name the file with --filename"
}

// changedMachineObject names a machine-related object that a file adds, edits or
// removes, or returns "". An added pool counts too, since it may exist already, unless it only moved there.
func changedMachineObject(change *pipeline.Change, file pipeline.ChangedFile, machineKinds kinds.Set) string {
	before, after := file.Manifests()
	for _, o := range objectsOf(after) {
		if !machineKinds.ShapesMachines(o) {
			continue
		}
		if findInFile(before, o) == nil && !existsUnchangedInBase(change, o) {
			return o.Kind + " " + o.Name
		}
	}
	if before == nil {
		return ""
	}

	unparsable := after != nil && after.Err != nil
	if unparsable && after.Content.Has(manifest.Clusters|manifest.Machines) {
		return "text that names Cluster API or HyperShift"
	}
	for _, old := range before.Objects {
		current := findInFile(after, old)
		edited := current != nil && len(changedFields(old, current)) > 0
		editedOrRemoved := edited || current == nil
		if machineKinds.ShapesMachines(old) && editedOrRemoved {
			return old.Kind + " " + old.Name
		}
		if manifest.IsUnit(old) && edited { // a HelmRelease, Application or the like
			return old.Kind + " " + old.Name
		}
	}
	if file.PatchesMachines() && !haveSameDocuments(before, after) {
		return "a patch for pools"
	}
	return ""
}

// haveSameDocuments reports whether two versions of a file are known to differ only in comments and layout.
func haveSameDocuments(before, after *manifest.File) bool {
	for _, file := range []*manifest.File{before, after} {
		if file == nil || file.Err != nil || len(manifest.SkippedIn(file)) > 0 {
			return false
		}
	}
	sameValue := func(a, b model.Value) bool { return manifest.Canonical(a) == manifest.Canonical(b) }
	return slices.EqualFunc(before.Objects, after.Objects, manifest.Equal) && slices.EqualFunc(before.Other, after.Other, sameValue)
}

func objectsOf(file *manifest.File) []*model.Object {
	if file == nil {
		return nil
	}
	return file.Objects
}

func existsUnchangedInBase(change *pipeline.Change, o *model.Object) bool {
	for _, s := range change.Scopes {
		if old := s.Base.Find(o.Reference()); old != nil && len(changedFields(old, o)) == 0 {
			return true
		}
	}
	return false
}

func findInFile(file *manifest.File, o *model.Object) *model.Object {
	for _, other := range objectsOf(file) {
		if other.Reference() == o.Reference() {
			return other
		}
	}
	return nil
}
