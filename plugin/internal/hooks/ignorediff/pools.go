package ignorediff

import (
	"slices"
	"strconv"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// commonKinds are assumed for an Application whose objects are not known.
var commonKinds = []model.GroupKind{
	{Group: wellknown.ClusterAPIGroup, Kind: "MachineDeployment"},
	{Group: wellknown.ClusterAPIGroup, Kind: "MachinePool"},
	{Group: "controlplane." + wellknown.ClusterAPIGroup, Kind: "KubeadmControlPlane"},
	model.NodePoolKind,
	model.ClusterKind,
}

// HasSize reports whether objects of a kind set the number of machines of a pool.
func HasSize(kind model.GroupKind) bool {
	role := kinds.RoleOf(kind)
	return role == kinds.Pool || role == kinds.ControlPlane || kind == model.MachineSetKind || kind == model.ClusterKind
}

// Pool is an object that sets the size of one pool or, for a Cluster with a topology, of several.
type Pool struct {
	object   *model.Object
	isSample bool
	// description names the pool in messages.
	description string
}

// LivePool returns the Pool for an object that was read from a cluster.
func LivePool(object *model.Object) Pool {
	return Pool{object: object, description: describe(object.Reference())}
}

// SamplePool makes up a stand-in for an object that could not be read. It has every field for a size
// that its kind can have, so that Argo CD's ignoreDifferences rules can be tried on it.
func SamplePool(ref model.Reference) Pool {
	type fields = map[string]any
	spec := fields{"replicas": 1}
	switch ref.GroupKind {
	case model.NodePoolKind:
		spec["autoScaling"] = fields{"min": 1, "max": 1}
	case model.ClusterKind:
		entries := []fields{{"name": "sample", "replicas": 1}}
		spec = fields{"topology": fields{
			"controlPlane": fields{"replicas": 1},
			"workers":      fields{"machineDeployments": entries, "machinePools": entries},
		}}
	}

	var root yaml.Node
	_ = root.Encode(fields{ // Maps of strings and numbers always encode.
		"apiVersion": ref.Group + "/v1",
		"kind":       ref.Kind,
		"metadata":   fields{"name": ref.Name, "namespace": ref.Namespace},
		"spec":       spec,
	})
	return Pool{object: model.NewObject(&root, model.Origin{}), isSample: true, description: describe(ref)}
}

// SamplePools returns samples of the pools that the rules can select, for an Application whose objects
// are not known.
func SamplePools(rules []Rule) []Pool {
	var refs []model.Reference
	for _, rule := range rules {
		ownKind := model.GroupKind{Group: rule.Group, Kind: rule.Kind}
		for _, kind := range append(slices.Clone(commonKinds), ownKind) {
			ref := model.Reference{GroupKind: kind, Namespace: rule.Namespace, Name: rule.Name}
			if HasSize(kind) && rule.Selects(ref) {
				refs = append(refs, ref)
			}
		}
	}
	return lists.Map(lists.Distinct(refs), SamplePool)
}

func describe(ref model.Reference) string {
	if ref.Name == "" {
		return "any " + ref.Kind
	}
	return wording.Object(ref.Kind, ref.Namespace, ref.Name)
}

// sizeField is a field that holds the size of a pool.
type sizeField struct {
	// path leads to the field, such as spec.topology.workers.machineDeployments.0.replicas.
	path []string
	// listPath is the part of path before the index, and entryName is the name of the entry at that
	// index. Both are empty for a field outside lists, such as spec.replicas.
	listPath  []string
	entryName string
}

// sizeFields returns the fields for a size that the object has.
func (p Pool) sizeFields() []sizeField {
	fields := []sizeField{
		{path: []string{"spec", "replicas"}},
		{path: []string{"spec", "autoScaling", "min"}},
		{path: []string{"spec", "autoScaling", "max"}},
		{path: []string{"spec", "topology", "controlPlane", "replicas"}},
	}
	for _, name := range []string{"machineDeployments", "machinePools"} {
		list := []string{"spec", "topology", "workers", name}
		for i, entry := range p.object.Get(list...).Items() {
			path := append(slices.Clone(list), strconv.Itoa(i), "replicas")
			fields = append(fields, sizeField{path: path, listPath: list, entryName: entry.Get("name").Text()})
		}
	}

	return lists.Filter(fields, func(field sizeField) bool {
		return manifest.ValueAt(p.object.Value, field.path).Exists()
	})
}

// isSetIn reports whether another version of the object has the field. The entries of its lists may be
// in another order.
func (f sizeField) isSetIn(object model.Value) bool {
	if f.listPath == nil {
		return object.Get(f.path...).Exists()
	}
	return slices.ContainsFunc(object.Get(f.listPath...).Items(), func(entry model.Value) bool {
		return entry.Get("name").Text() == f.entryName && entry.Get("replicas").Exists()
	})
}
