package compare

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// On platforms such as Tanzu and NKP the vendor's ClusterClass is not in git, or leaves its patches to
// an extension. This file finds the edits of a topology that replace no machines whatever those do.

// hiddenFromPatches are fields of a pool's entry that Cluster API updates in place, and that are
// not among the builtin variables.
var hiddenFromPatches = []string{
	"healthCheck", "machineHealthCheck", "deletion", "nodeDrainTimeout", "nodeVolumeDetachTimeout", "nodeDeletionTimeout", "minReadySeconds",
}

// keepsWithoutClass reports whether a pool keeps its machines although its class is on neither
// side. A patch could read the size of the pool, or a routine label of the Cluster: that it does
// not is noted as an assumption.
func (t *topology) keepsWithoutClass(p *pool) bool {
	if t.before.blueprint != nil || t.after.blueprint != nil {
		return false
	}
	if !t.onlyRoutineMetadata() || !maps.Equal(t.before.versions, t.after.versions) {
		return false
	}

	var assumed []string
	if !t.sameInputsWithout(p, dropHiddenFromPatches) {
		if !t.sameInputsWithout(p, dropSize) {
			return false
		}
		assumed = append(assumed, "replicas or autoscaler limits")
	}

	if t.relabelled() {
		assumed = append(assumed, "the changed labels or annotations of the Cluster")
	}
	if len(assumed) == 0 {
		return true
	}

	class := classOf(t.new)
	p.missing = append(p.missing, model.NotEvaluated{
		ID: "class-assumed", Object: t.new.Ref(),
		Because: "ClusterClass " + class.namespace + "/" + class.name + " is not in the input, and is assumed not to put " + strings.Join(assumed, ", or ") + " into a machine's template",
		How:     supplyClass(class),
	})
	return true
}

// keepsUnderExtensions reports whether a pool keeps its machines although its class has external
// patches. They get the size of the pool: that they leave it out of templates is noted as an assumption.
func (t *topology) keepsUnderExtensions(p *pool) bool {
	switch {
	case !t.sameClass(), t.relabelled(), !maps.Equal(t.before.versions, t.after.versions):
		return false
	case t.sameInputsWithout(p, dropHiddenFromPatches):
		return true
	case !t.sameInputsWithout(p, dropSize):
		return false
	case len(t.after.blueprint.Missing) > 0 && !t.sameInputs(p):
		return false // an inline patch may read the size, and could not be applied
	}

	class := classOf(t.new)
	p.missing = append(p.missing, model.NotEvaluated{
		ID: "tool-assumed", Object: t.new.Ref(),
		Because: "the external patches of ClusterClass " + class.namespace + "/" + class.name + " are assumed not to put replicas or autoscaler limits into a machine's template",
		How:     "scale a test cluster that has the extension, and see that its machines stay",
	})
	return true
}

// hasExtensions is false for a class that is missing or unreadable.
func (b *blueprint) hasExtensions() bool { return b.readable() && b.External }

// readable is false for a class that is missing, too.
func (b *blueprint) readable() bool { return b != nil && b.Blueprint != nil }

func (t *topology) sameInputsWithout(p *pool, drop func(entry engine.Object)) bool {
	return reflect.DeepEqual(inputsWithout(t.before.data(t.old), p.key, drop), inputsWithout(t.after.data(t.new), p.key, drop))
}

// deliveryDomains are those of the labels and annotations of Flux, Argo CD and Helm.
var deliveryDomains = []string{"fluxcd.io", "fluxcd.controlplane.io", "argoproj.io", "helm.sh"}

// onlyRoutineMetadata reports whether the Cluster's metadata changes in no more than labels without
// a prefix, and the keys of delivery tools. A vendor acts on its own keys: Tanzu selects images by annotation.
func (t *topology) onlyRoutineMetadata() bool {
	for _, section := range []string{"labels", "annotations"} {
		for _, key := range t.editedKeys(section) {
			plainLabel := section == "labels" && !strings.Contains(key, "/")
			if !plainLabel && !ofDeliveryTool(key) {
				return false
			}
		}
	}
	return true
}

func ofDeliveryTool(key string) bool {
	prefix, _, qualified := strings.Cut(key, "/")
	return qualified && slices.ContainsFunc(deliveryDomains, func(domain string) bool { return strings.HasSuffix("."+prefix, "."+domain) })
}

// inputsWithout is what a pool is made from, without some fields of its entry.
func inputsWithout(cluster engine.Object, key madeKey, drop func(entry engine.Object)) any {
	all, _ := inputs(cluster, key, true).(engine.Object)
	field := "workers"
	if key.pool == "" {
		field = "controlPlane"
	}

	written, _ := all[field].(engine.Object)
	entry := engine.Object{}
	maps.Copy(entry, written)
	drop(entry)
	all[field] = entry
	return all
}

func dropHiddenFromPatches(entry engine.Object) {
	maps.DeleteFunc(entry, func(field string, _ any) bool { return slices.Contains(hiddenFromPatches, field) })
}

func dropSize(entry engine.Object) {
	dropHiddenFromPatches(entry)
	delete(entry, "replicas")
	metadata, _ := entry["metadata"].(engine.Object)
	kept := engine.Object{}
	for _, section := range []string{"labels", "annotations"} {
		values, _ := metadata[section].(engine.Object)
		for key, value := range values {
			if key != poolspec.AutoscalerMin && key != poolspec.AutoscalerMax {
				kept[section+" "+key] = value
			}
		}
	}
	entry["metadata"] = kept
}

func supplyClass(class className) string {
	return "use --base live, or add the class and its templates with --filename: kubectl get clusterclass " + class.name + " -n " + class.namespace + " -o yaml"
}

// editedFields names what changes in the Cluster, as the object of "the effect of".
func (t *topology) editedFields() string {
	var fields []string
	for _, s := range t.clusterSuspects() {
		field := s.cause.Field
		if field == "" {
			field = s.cause.Path
		}
		fields = append(fields, strings.TrimPrefix(field, "spec.topology."))
	}

	if len(fields) == 0 {
		return "the change"
	}
	return "changing " + lists.Few(lists.Distinct(fields), 3)
}
