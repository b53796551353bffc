package approval

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// includeTopologyPool adds to an approval's digest the parts of the Cluster and its ClusterClass that
// apply to one pool. Other pools are left out, so they can be added, edited and reordered. For the same
// reason, the pool's entry is hashed under the fixed path "pool", and not under its index in the list.
func (s *manifestCollector) includeTopologyPool(ref model.Reference, pool rollout.Rollout) {
	cluster := s.find(ref)
	if cluster == nil {
		return
	}
	entry, classRef := pool.TopologyEntry(cluster), model.ClassOf(cluster)
	patchesRead := builtinsRead(s.find(classRef))
	countsInDigest := func(key string) bool {
		return isHoldAnnotation(key) || patchesRead.metadata && !gitOpsToolMetadata.MatchString(key)
	}
	s.include(ref, func(e *excerpt) {
		e.addFieldsExcept("spec", cluster.Get("spec"), "topology.workers", "topology.controlPlane", "controlPlaneRef", "infrastructureRef")
		e.addMetadata("metadata", cluster.Value, countsInDigest)
		e.addFieldsExcept("pool", entry, poolInPlaceFields...)
		e.addMetadata("pool.metadata", entry, countsInDigest)
		if patchesRead.replicas {
			e.addFieldsExcept("pool.replicas", entry.Get("replicas"))
		}
	})
	s.include(classRef, func(e *excerpt) {
		spec := e.object.Get("spec")
		e.addFieldsExcept("spec", spec, "workers", "controlPlane", "infrastructure", "kubernetesVersions")
		classEntry := spec.Get("controlPlane")
		if pool.Pool != "" { // It is a worker pool.
			classEntry = workerEntry(spec, pool, "class", entry.Get("class").Text())
		}
		e.addFieldsExcept("pool", classEntry, poolInPlaceFields...)
		e.addMetadata("pool.metadata", classEntry, countsInDigest)
		if pool.Kind == "MachinePool" { // it inherits settings from the Cluster's infrastructure
			e.addFieldsExcept("spec.infrastructure", spec.Get("infrastructure"))
		}
	})
}

// workerEntry finds an entry under "workers" of a topology or a class.
func workerEntry(parent model.Value, pool rollout.Rollout, key, name string) model.Value {
	return parent.Get("workers", model.WorkerListOf(pool.Kind).Field).ItemWith(key, name)
}

// builtinVariableUse says which builtin variables the patches of a class read. With such a class, scaling or a
// new label changes the templates, and so rolls the pool.
type builtinVariableUse struct{ replicas, metadata bool }

// wholeBuiltin matches the use of a whole builtin object, such as builtin.cluster, instead of one field.
var wholeBuiltin = regexp.MustCompile(`\bbuiltin(\.(cluster|controlPlane|machineDeployment|machinePool))?($|[^.\w])`)

func builtinsRead(class *model.Object) builtinVariableUse {
	var out builtinVariableUse
	if class == nil {
		return out
	}
	read := func(v model.Value) {
		if text := v.Text(); strings.Contains(text, "builtin") {
			whole := wholeBuiltin.MatchString(text)
			out.replicas = out.replicas || whole || strings.Contains(text, ".replicas")
			out.metadata = out.metadata || whole || strings.Contains(text, ".metadata")
		}
	}
	for _, patch := range class.Get("spec", "patches").Items() {
		read(patch.Get("enabledIf"))
		for _, definition := range patch.Get("definitions").Items() {
			for _, op := range definition.Get("jsonPatches").Items() {
				read(op.Get("valueFrom", "variable"))
				read(op.Get("valueFrom", "template"))
			}
		}
	}
	return out
}
