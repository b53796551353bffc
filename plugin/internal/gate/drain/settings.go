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

// Where pools of every kind and API version keep a setting: below spec, or in their entry of a topology or class.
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

// first returns the first of the dotted paths that has a value.
func first(in model.Value, fields ...string) model.Value {
	for _, field := range fields {
		if value := in.Find(strings.Split(field, ".")...); value.Exists() {
			return value
		}
	}
	return model.Value{}
}

// layers are the places that describe the pool. An earlier one overrides a later one.
func (p *pool) layers() []model.Value {
	if !p.inTopology() {
		return []model.Value{p.definition.Find("spec")}
	}

	entry := p.TopologyEntry(p.definition)
	class := p.classEntry(entry)
	if p.isControlPlane() {
		return []model.Value{entry, class, p.specOf(first(class, "templateRef", "ref"))}
	}
	return []model.Value{entry, class}
}

func (p *pool) class() *model.Object { return p.sides.latest(model.ClassOf(p.definition)) }

// workerList is the key of the pool's kind below workers.
func (p *pool) workerList() string {
	if p.Kind == machinePool {
		return "machinePools"
	}
	return "machineDeployments"
}

// classEntry is the part of the ClusterClass for an entry of the pool's kind.
func (p *pool) classEntry(entry model.Value) model.Value {
	class := p.class()
	if class == nil {
		return model.Value{}
	}
	if p.isControlPlane() {
		return class.Find("spec", "controlPlane")
	}

	for _, worker := range class.Find("spec", "workers", p.workerList()).Items() {
		if worker.Find("class").Text() == entry.Find("class").Text() {
			return worker
		}
	}
	return model.Value{}
}

// specOf follows a reference. In a topology it is the class's, and leads to a template.
func (p *pool) specOf(ref model.Value) model.Value {
	target := model.Reference{GroupKind: model.RefKind(ref), Namespace: p.Namespace, Name: ref.Find("name").Text()}
	field := "spec"
	if p.inTopology() {
		target.Namespace = model.ClassOf(p.definition).Namespace
		field = "spec.template.spec"
	}

	if o := p.sides.latest(target); o != nil {
		return first(o.Value, field)
	}
	return model.Value{}
}

func (p *pool) setting(fields []string) model.Value {
	for _, layer := range p.layers() {
		if value := first(layer, fields...); value.Exists() {
			return value
		}
	}
	for _, field := range fields {
		if value := p.sides.retained(p.definition, strings.Split("spec."+field, ".")...); value.Exists() {
			return value
		}
	}
	return model.Value{}
}

// retained is a field that someone set in the cluster, and that applying the manifest leaves there.
func (s sides) retained(manifest *model.Object, keys ...string) model.Value {
	old := s.before(manifest.Reference())
	if !ownership.Stored(old) || !old.Find(keys...).Exists() {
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
	for _, layer := range slices.Backward(p.layers()) {
		maps.Copy(merged, stringMap(first(layer, metadataFields...).Find(part)))
	}
	return merged
}

func stringMap(value model.Value) map[string]string {
	texts := map[string]string{}
	for key, field := range value.Fields() {
		texts[key] = field.Text()
	}
	return texts
}

// parseTimeout reads seconds or a text such as 10m. It is zero for anything else.
func parseTimeout(value model.Value) time.Duration {
	if seconds, isNumber := value.Int(); isNumber {
		return max(0, time.Duration(seconds)*time.Second)
	}
	parsed, _ := time.ParseDuration(value.Text())
	return max(0, parsed)
}

// strategy has a maxSurge that somebody set in the cluster, if applying the manifest leaves it there.
func (p *pool) strategy() poolspec.Strategy {
	strategy := poolspec.StrategyOf(p.Kind, p.layers()...)
	old := p.sides.before(p.definition.Reference())
	if strategy.MaxSurge.Text != "" || old == nil {
		return strategy
	}

	surge := poolspec.OwnStrategy(old).MaxSurge
	if p.sides.retained(p.definition, strings.Split(surge.At.Path(), ".")...).Exists() {
		strategy.MaxSurge = surge
	}
	return strategy
}
