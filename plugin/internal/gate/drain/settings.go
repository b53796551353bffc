package drain

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// These are the paths of a setting in pools of every kind and API version. They are relative to spec,
// or to the pool's entry in a topology or class.
var (
	timeoutFields = []string{
		"template.spec.deletion.nodeDrainTimeoutSeconds", "template.spec.nodeDrainTimeout",
		"machineTemplate.spec.deletion.nodeDrainTimeoutSeconds", "machineTemplate.nodeDrainTimeout",
		"deletion.nodeDrainTimeoutSeconds", "nodeDrainTimeout",
	}
	detachTimeoutFields = []string{
		"template.spec.deletion.nodeVolumeDetachTimeoutSeconds", "template.spec.nodeVolumeDetachTimeout",
		"machineTemplate.spec.deletion.nodeVolumeDetachTimeoutSeconds", "machineTemplate.nodeVolumeDetachTimeout",
		"deletion.nodeVolumeDetachTimeoutSeconds", "nodeVolumeDetachTimeout",
	}
	metadataFields = []string{"template.metadata", "machineTemplate.metadata", "metadata"}
	// infrastructureFields refer to the provider's part of a MachinePool, or to its template.
	infrastructureFields = []string{"template.spec.infrastructureRef", "infrastructure.templateRef", "template.infrastructure.ref"}
)

// firstValue returns the first of the dotted paths that has a value.
func firstValue(in model.Value, fields ...string) model.Value {
	for _, field := range fields {
		if value := in.Find(strings.Split(field, ".")...); value.Exists() {
			return value
		}
	}
	return model.Value{}
}

// settingLayers returns the places that can hold a setting of the pool, such as its drain timeout. An earlier
// one overrides a later one:
//
//	A pool with its own manifest  its spec
//	A worker of a topology        its entry in the Cluster, then that in the ClusterClass
//	A topology's control plane    the same two, then the spec of the class's control plane template
func (p *pool) settingLayers() []model.Value {
	if !p.inTopology() {
		return []model.Value{p.definition.Find("spec")}
	}

	entry := p.TopologyEntry(p.definition)
	class := p.classEntry(entry)
	if p.IsControlPlane() {
		return []model.Value{entry, class, p.specOf(firstValue(class, "templateRef", "ref"))}
	}
	return []model.Value{entry, class}
}

func (p *pool) class() *model.Object { return p.objects.latest(model.ClassOf(p.definition)) }

// classEntry is the part of the ClusterClass for an entry of the pool's kind.
func (p *pool) classEntry(entry model.Value) model.Value {
	class := p.class()
	if class == nil {
		return model.Value{}
	}
	if p.IsControlPlane() {
		return class.Find("spec", "controlPlane")
	}

	return class.Find("spec", "workers", model.WorkerListOf(p.Kind).Field).ItemWith("class", entry.Find("class").Text())
}

// specOf returns the spec of the object that ref refers to. In a topology, ref is in the class, and
// leads to a template.
func (p *pool) specOf(ref model.Value) model.Value {
	target := model.Reference{GroupKind: model.RefKind(ref), Namespace: p.Namespace, Name: ref.Find("name").Text()}
	field := "spec"
	if p.inTopology() {
		target.Namespace = model.ClassOf(p.definition).Namespace
		field = "spec.template.spec"
	}

	if o := p.objects.latest(target); o != nil {
		return firstValue(o.Value, field)
	}
	return model.Value{}
}

// setting returns the first of the fields that the pool's manifests set, or else that stays set in the cluster.
func (p *pool) setting(fields []string) model.Value {
	for _, layer := range p.settingLayers() {
		if value := firstValue(layer, fields...); value.Exists() {
			return value
		}
	}
	for _, field := range fields {
		if value := p.objects.retainedValue(p.definition, strings.Split("spec."+field, ".")...); value.Exists() {
			return value
		}
	}
	return model.Value{}
}

// retainedValue returns a field that someone set in the cluster, if applying the manifest leaves it there.
func (s managementObjects) retainedValue(manifest *model.Object, keys ...string) model.Value {
	old := s.before(manifest.Reference())
	if !ownership.IsFromCluster(old) || !old.Find(keys...).Exists() {
		return model.Value{}
	}
	if ownership.Removes(old, manifest, keys...) {
		return model.Value{}
	}
	return old.Find(keys...)
}

// machineMetadata returns the "labels" or "annotations" that the pool gives its Machines.
func (p *pool) machineMetadata(part string) map[string]string {
	merged := map[string]string{}
	for _, layer := range slices.Backward(p.settingLayers()) {
		maps.Copy(merged, firstValue(layer, metadataFields...).Find(part).TextMap())
	}
	return merged
}

// parseTimeout is zero, which means no limit, for a negative or invalid value.
func parseTimeout(value model.Value) time.Duration { return max(0, value.Duration()) }

// strategy returns the pool's rollout strategy. It includes a maxSurge that somebody set in the
// cluster, if applying the manifest leaves it there.
func (p *pool) strategy() poolspec.Strategy {
	strategy := poolspec.StrategyOf(p.Kind, p.settingLayers()...)
	old := p.objects.before(p.definition.Reference())
	if strategy.MaxSurge.Text != "" || old == nil {
		return strategy
	}

	surge := poolspec.OwnStrategy(old).MaxSurge
	if p.objects.retainedValue(p.definition, strings.Split(surge.At.Path(), ".")...).Exists() {
		strategy.MaxSurge = surge
	}
	return strategy
}
