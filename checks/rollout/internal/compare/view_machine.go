package compare

import (
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// MachineSpec is what a new machine of a pool is created from, before or after a change and at one
// version. Equal pools share their specs, so names in a spec may be another pool's: see Pool.OwnName.
type MachineSpec struct {
	// Version is zero if it is not known.
	Version version.Version
	// Owner is the control plane, MachineDeployment or MachinePool.
	Owner Part
	// Bootstrap has the bootstrap configuration. For a control plane it is Owner.
	Bootstrap Part
	// Infrastructure is the machine template, or the infrastructure of a MachinePool.
	Infrastructure Part
	// Cluster is the managed control plane, or else the infrastructure of the pool's Cluster.
	Cluster Part
	// Partial is true if the class lacks a template or has external patches. A missing template
	// looks like an empty one.
	Partial bool

	// names are the names that patches may have copied into the parts, or nil.
	names *poolNames

	readArguments sync.Once
	arguments     provider.Arguments
}

// Arguments are what Bootstrap gives to the components of Kubernetes. They are read once for all
// rules and all pools that share the spec. The caller must not change them.
func (s *MachineSpec) Arguments() provider.Arguments {
	s.readArguments.Do(func() {
		if s.Bootstrap.Known() {
			s.arguments = provider.ReadArguments(s.Bootstrap.Kind, s.Bootstrap.Field, s.Version)
		}
	})
	return s.arguments
}

// poolNames are those of a Cluster and of one of its entries.
type poolNames struct{ cluster, pool string }

// noMachine is the empty spec, used if nothing is known.
var noMachine MachineSpec

// Part is an object that a machine is made from: as written, or as a topology generates and patches it.
type Part struct {
	// GroupKind is empty if it is not known. A reference gives it even if the object is missing.
	model.GroupKind
	// Manifest is the object in the input or the base, nil if it is generated or missing.
	Manifest *model.Object

	// settings is the spec of a generated object.
	settings engine.Object
}

// Known reports whether the content of the object is known.
func (p Part) Known() bool { return p.Manifest != nil || p.settings != nil }

// Field returns the decoded value at a path, or nil if it is absent or not known. The caller must not
// change it. Of a generated object, only the fields at and below spec are known, or spec.template.spec
// in a template; an Owner lacks its size, version and references.
func (p Part) Field(path ...string) any {
	if !p.Known() {
		return nil
	}

	if p.Manifest == nil {
		root := settingsPath(p.Kind)
		if len(path) < len(root) || !slices.Equal(path[:len(root)], root) {
			return nil
		}
		data, _, _ := unstructured.NestedFieldNoCopy(p.settings, path[len(root):]...)
		return data
	}

	v := p.Manifest.Find(path...)
	if !v.Exists() {
		return nil
	}

	data, _ := poolspec.Decode(v) // admission reports what cannot be read
	return data
}

// PartOf wraps an object of the input or the base as a Part. o may be nil.
func PartOf(o *model.Object) Part {
	if o == nil {
		return Part{}
	}
	return Part{GroupKind: o.GroupKind(), Manifest: o}
}
