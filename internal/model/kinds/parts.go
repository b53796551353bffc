package kinds

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Part is a template, bootstrap configuration or infrastructure object that a Cluster, ClusterClass,
// control plane or pool refers to. Cluster API accepts any API group in such a reference.
type Part struct {
	model.Reference
	// Role says what the part is used as, such as Template. It follows from the field that refers to it.
	Role Role
	// At is the field that holds the reference, such as spec.infrastructureRef.
	At model.Value
}

// Parts returns the parts that an object refers to, or nil for a nil object. They are always in the
// object's namespace, because references in v1beta2 have no namespace.
func Parts(o *model.Object) []Part {
	if o == nil || !HasParts(o.GroupKind()) {
		return nil
	}

	list := partList{namespace: o.Namespace}
	spec := o.Find("spec")
	machine := spec.Find("template", "spec")
	switch o.Kind {
	case "Cluster":
		list.add(InfrastructureCluster, spec.Find("infrastructureRef"))
		list.add(ControlPlane, spec.Find("controlPlaneRef"))
	case "ClusterClass":
		list.addClass(spec)
	case "MachinePool":
		list.add(InfrastructurePool, machine.Find("infrastructureRef"))
		list.add(BootstrapConfig, machine.Find("bootstrap", "configRef"))
	case "MachineDeployment", "MachineSet":
		list.add(Template, machine.Find("infrastructureRef"))
		list.add(Template, machine.Find("bootstrap", "configRef"))
	default:
		list.addControlPlane(spec)
	}
	return list.parts
}

// machineTemplatePaths are where control planes name their machine template. The first that is set counts.
var machineTemplatePaths = [][]string{
	{"machineTemplate", "spec", "infrastructureRef"},
	{"machineTemplate", "infrastructureRef"},
	{"infrastructureTemplate"},
	{"infrastructureRef"},
}

// HasParts reports whether objects of the kind can refer to parts.
func HasParts(gk model.GroupKind) bool {
	if NamedLikeControlPlane(gk.Kind) {
		return gk.Group != wellknown.HyperShiftGroup
	}
	return gk.Group == wellknown.ClusterAPIGroup && slices.Contains([]string{"Cluster", "ClusterClass", "MachineDeployment", "MachineSet", "MachinePool"}, gk.Kind)
}

// HasForeignGroup reports whether the part's API group is valid, and outside those of Cluster API and
// HyperShift.
func (p Part) HasForeignGroup() bool {
	return strings.Contains(p.Group, ".") && !IsMachineAPIGroup(p.Group)
}

type partList struct {
	namespace string
	parts     []Part
}

// add records a reference, unless it is incomplete or a duplicate.
func (l *partList) add(role Role, at model.Value) {
	name := at.Find("name").Text()
	if name == "" {
		return
	}

	ref := model.Reference{GroupKind: model.RefKind(at), Namespace: l.namespace, Name: name}
	if ref.Kind != "" && !ContainsPart(l.parts, ref) {
		l.parts = append(l.parts, Part{Reference: ref, Role: role, At: at})
	}
}

func (l *partList) addControlPlane(spec model.Value) {
	for _, path := range machineTemplatePaths {
		if len(l.parts) == 0 {
			l.add(Template, spec.Find(path...))
		}
	}
}

// addClass records the templates of a ClusterClass, in the fields of both v1beta2 and v1beta1.
func (l *partList) addClass(spec model.Value) {
	templateHolders := []model.Value{spec.Find("infrastructure"), spec.Find("controlPlane"), spec.Find("controlPlane", "machineInfrastructure")}
	workers := slices.Concat(spec.Find("workers", "machineDeployments").Items(), spec.Find("workers", "machinePools").Items())
	for _, worker := range workers {
		templateHolders = append(templateHolders, worker.Find("infrastructure"), worker.Find("bootstrap"))
		templateHolders = append(templateHolders, worker.Find("template", "infrastructure"), worker.Find("template", "bootstrap"))
	}

	for _, holder := range templateHolders {
		l.add(Template, holder.Find("templateRef"))
		l.add(Template, holder.Find("ref"))
	}
}

// ContainsPart reports whether the object is one of the parts.
func ContainsPart(parts []Part, ref model.Reference) bool {
	return slices.ContainsFunc(parts, func(p Part) bool { return p.Reference == ref })
}

// ObjectsWithParts returns the objects whose kind can refer to parts. A snapshot may be nil.
func ObjectsWithParts(snapshots ...*model.Snapshot) []*model.Object {
	var out []*model.Object
	for _, s := range snapshots {
		if s == nil {
			continue
		}
		for _, gk := range s.Kinds() {
			if HasParts(gk) {
				out = append(out, s.List(gk, "")...)
			}
		}
	}
	return out
}
