package compare

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// On platforms such as Tanzu and NKP, the vendor's ClusterClass is not in git, or a runtime extension
// does its patching, so the objects of a topology cannot be generated. This file finds the edits of a
// Cluster that replace no machines anyway.

// fieldsHiddenFromPatches are fields of a pool's entry that Cluster API updates in place, and that are
// not among the builtin variables.
var fieldsHiddenFromPatches = []string{
	"healthCheck", "machineHealthCheck", "deletion", "nodeDrainTimeout", "nodeVolumeDetachTimeout", "nodeDeletionTimeout", "minReadySeconds",
}

// visibleEdit is what a patch can see of the edits in a Cluster's spec, when it is applied to one pool.
type visibleEdit int

const (
	noVisibleEdit     visibleEdit = iota // only other pools or fieldsHiddenFromPatches change
	onlySizeEdited                       // replicas or the autoscaler's limits change, which patches rarely read
	otherFieldsEdited                    // a variable changes, for example
)

func (t *topology) visibleEditOf(p *pool) visibleEdit {
	switch {
	case t.sameInputsWithout(p, dropHiddenFromPatches):
		return noVisibleEdit
	case t.sameInputsWithout(p, dropSizeAndHidden):
		return onlySizeEdited
	}
	return otherFieldsEdited
}

// keepsMachinesWithoutClass reports whether a pool keeps its machines although its ClusterClass is
// unknown. It assumes that no patch reads the pool's size, or the metadata that onlyRoutineMetadata
// accepts. If the result relies on that, it adds a note to the pool.
func (t *topology) keepsMachinesWithoutClass(p *pool) bool {
	if t.before.hasClass() || t.after.hasClass() {
		return false
	}
	if !t.onlyRoutineMetadata() || !t.keepsVersion(p.key) {
		return false
	}

	var assumed []string
	switch t.visibleEditOf(p) {
	case noVisibleEdit:
	case otherFieldsEdited:
		return false
	case onlySizeEdited:
		assumed = append(assumed, "replicas or autoscaler limits")
	}

	if t.editsMetadata() {
		assumed = append(assumed, "the changed labels or annotations of the Cluster")
	}
	if len(assumed) == 0 {
		return true
	}

	class := classOf(t.new)
	p.notes = append(p.notes, model.NotEvaluated{
		ID: "class-assumed", Object: t.new.Ref(),
		Because: "ClusterClass " + class.namespace + "/" + class.name + " is not in the input, so the verdict assumes that its patches do not copy " + strings.Join(assumed, ", or ") + " into a machine template",
		How:     supplyClassAdvice(class),
	})
	return true
}

// keepsMachinesWithExtensions reports whether a pool keeps its machines although its class has external
// patches. It assumes that they do not put the pool's size into templates, and adds a note if it relies
// on that.
func (t *topology) keepsMachinesWithExtensions(p *pool) bool {
	if !t.sameClass() || t.editsMetadata() || !t.keepsVersion(p.key) {
		return false
	}
	switch t.visibleEditOf(p) {
	case noVisibleEdit:
		return true
	case otherFieldsEdited:
		return false
	case onlySizeEdited:
		if len(t.after.blueprint.Missing) > 0 && !t.samePoolInputs(p) { // Missing lists the templates that the input lacks.
			return false // an inline patch may read the size, and could not be applied
		}
	}

	class := classOf(t.new)
	p.notes = append(p.notes, model.NotEvaluated{
		ID: "tool-assumed", Object: t.new.Ref(),
		Because: "the verdict assumes that the external patches of ClusterClass " + class.namespace + "/" + class.name + " do not copy replicas or autoscaler limits into a machine template",
		How:     "scale a test cluster that uses the runtime extension, and confirm that no machine is replaced",
	})
	return true
}

// deliveryDomains are those of the labels and annotations of Flux, Argo CD and Helm.
var deliveryDomains = []string{"fluxcd.io", wellknown.FluxOperatorGroup, wellknown.ArgoGroup, "helm.sh"}

// onlyRoutineMetadata reports whether only unprefixed labels and the keys of delivery tools change on
// the Cluster. Vendors act on their own keys: Tanzu selects images by annotation.
func (t *topology) onlyRoutineMetadata() bool {
	for _, section := range []string{"labels", "annotations"} {
		for _, key := range t.editedKeys(section) {
			plainLabel := section == "labels" && !strings.Contains(key, "/")
			if !plainLabel && !wellknown.LabelInDomains(key, deliveryDomains...) {
				return false
			}
		}
	}
	return true
}

// sameInputsWithout reports whether the old and the new Cluster agree in everything that p is generated
// from, apart from the fields that drop removes from the pool's entry.
func (t *topology) sameInputsWithout(p *pool, drop func(entry engine.Object)) bool {
	return reflect.DeepEqual(inputsWithout(t.before.store.data(t.old), p.key, drop), inputsWithout(t.after.store.data(t.new), p.key, drop))
}

// inputsWithout returns the parts of a Cluster that a pool is generated from, after drop has removed
// fields from the pool's entry.
func inputsWithout(cluster engine.Object, key poolKey, drop func(entry engine.Object)) any {
	all := poolInputs(cluster, key)
	field := "workers"
	if key.isControlPlane() {
		field = "controlPlane"
	}

	original, _ := all[field].(engine.Object)
	entry := engine.Object{}
	maps.Copy(entry, original)
	drop(entry)
	all[field] = entry
	return all
}

func dropHiddenFromPatches(entry engine.Object) {
	maps.DeleteFunc(entry, func(field string, _ any) bool { return slices.Contains(fieldsHiddenFromPatches, field) })
}

// dropSizeAndHidden removes replicas, the autoscaler's limits and fieldsHiddenFromPatches from an
// entry. It flattens the other labels and annotations into one map, so that empty and absent maps are equal.
func dropSizeAndHidden(entry engine.Object) {
	dropHiddenFromPatches(entry)
	delete(entry, "replicas")
	metadata, _ := entry["metadata"].(engine.Object)
	kept := engine.Object{}
	for _, section := range []string{"labels", "annotations"} {
		values, _ := metadata[section].(engine.Object)
		for key, value := range values {
			if key != wellknown.AutoscalerMinSizeAnnotation && key != wellknown.AutoscalerMaxSizeAnnotation {
				kept[section+" "+key] = value
			}
		}
	}
	entry["metadata"] = kept
}
