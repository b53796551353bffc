package approval

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// includeTopologyPool adds to an approval's digest the parts of the Cluster and its ClusterClass that
// apply to one pool. Other pools are left out, so they can be added, edited and reordered.
func (s *excerptCollector) includeTopologyPool(ref model.Reference, r rollout.Rollout) {
	cluster := s.find(ref)
	if cluster == nil {
		return
	}
	entry, classRef := r.TopologyEntry(cluster), model.ClassOf(cluster)
	patchesRead := builtinsRead(s.find(classRef))
	countsInDigest := func(key string) bool {
		return isHoldAnnotation(key) || patchesRead.metadata && !deliveryMetadata.MatchString(key)
	}
	s.include(ref, func(e *excerpt) {
		e.addExcept("spec", cluster.Get("spec"), "topology.workers", "topology.controlPlane", "controlPlaneRef", "infrastructureRef")
		e.addMetadata("metadata", cluster.Value, countsInDigest)
		e.addExcept("pool", entry, poolInPlace...)
		e.addMetadata("pool.metadata", entry, countsInDigest)
		if patchesRead.replicas {
			e.addExcept("pool.replicas", entry.Get("replicas"))
		}
	})
	s.include(classRef, func(e *excerpt) {
		spec := e.object.Get("spec")
		e.addExcept("spec", spec, "workers", "controlPlane", "infrastructure", "kubernetesVersions")
		part := spec.Get("controlPlane")
		if r.Pool != "" {
			part = workerEntry(spec, r, "class", entry.Get("class").Text())
		}
		e.addExcept("pool", part, poolInPlace...)
		e.addMetadata("pool.metadata", part, countsInDigest)
		if r.Kind == "MachinePool" {
			e.addExcept("spec.infrastructure", spec.Get("infrastructure"))
		}
	})
}

// workerEntry finds an entry under "workers" of a topology or a class.
func workerEntry(parent model.Value, r rollout.Rollout, key, name string) model.Value {
	list := "machineDeployments"
	if r.Kind == "MachinePool" {
		list = "machinePools"
	}
	items := parent.Get("workers", list).Items()
	if i := slices.IndexFunc(items, func(v model.Value) bool { return v.Get(key).Text() == name }); i >= 0 {
		return items[i]
	}
	return model.Value{}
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
