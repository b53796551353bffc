package kinds

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Part is a template, bootstrap configuration or infrastructure object that a Cluster, ClusterClass,
// control plane or pool refers to. Cluster API accepts any API group in such a reference.
type Part struct {
	model.Reference
	// Role says what the part is used as, such as Template. It follows from the field that refers to it.
	Role Role
	// At is the reference as it is written.
	At model.Value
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
	if strings.HasSuffix(gk.Kind, "ControlPlane") {
		return gk.Group != wellknown.HyperShiftGroup
	}
	return gk.Group == wellknown.ClusterAPIGroup && slices.Contains([]string{"Cluster", "ClusterClass", "MachineDeployment", "MachineSet", "MachinePool"}, gk.Kind)
}

// providerGroupPrefixes also match providers whose API groups are not below Cluster API's.
var providerGroupPrefixes = []string{"infrastructure.", "bootstrap.", "controlplane.", AgentProvider}

// LooksLikePart reports whether a kind has a name that only providers use. The readers of the input
// keep such objects even before they have seen a reference to one.
func LooksLikePart(gk model.GroupKind) bool {
	if strings.HasSuffix(gk.Kind, "MachineTemplate") {
		return true
	}

	ofProvider := slices.ContainsFunc(providerGroupPrefixes, func(prefix string) bool { return strings.HasPrefix(gk.Group, prefix) })
	return ofProvider && RoleOfPart(gk) != Unclassified // the kind's name shows a role
}

// MayBePart is a wider test than LooksLikePart. It is also true for kinds such as an add-on's CephCluster.
func MayBePart(gk model.GroupKind) bool {
	suffixes := []string{"Cluster", "ControlPlane", "MachinePool", "ClusterTemplate", "ControlPlaneTemplate", "MachinePoolTemplate", "ConfigTemplate", "BootstrapTemplate"}
	for _, suffix := range suffixes {
		if gk.Kind != suffix && strings.HasSuffix(gk.Kind, suffix) {
			return true
		}
	}
	return LooksLikePart(gk)
}

// HasForeignGroup reports whether the part's API group is valid, and outside those of Cluster API and
// HyperShift.
func (p Part) HasForeignGroup() bool {
	return strings.Contains(p.Group, ".") && !IsMachineAPIGroup(p.Group)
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

// Required indexes the objects without which machines cannot be created or kept: the parts of some
// objects, and the CRDs of those parts.
type Required struct {
	roles map[model.Reference]Role
	// byCRD has the parts by the name of their CRD.
	byCRD map[string][]model.Reference
}

// NewRequired collects the parts of some objects.
func NewRequired(objects []*model.Object) *Required {
	r := &Required{roles: map[model.Reference]Role{}, byCRD: map[string][]model.Reference{}}
	for _, o := range objects {
		for _, part := range Parts(o) {
			if r.RoleOf(part.Reference) == Unrelated {
				crd := crdName(part.GroupKind)
				r.roles[part.Reference] = part.Role
				r.byCRD[crd] = append(r.byCRD[crd], part.Reference)
			}
		}
	}
	return r
}

// crdName returns the CRD name that Cluster API's contract prescribes for a kind. The name is all there
// is to match, because the spec of most CRDs is dropped on reading.
func crdName(gk model.GroupKind) string {
	plural, _ := meta.UnsafeGuessKindToResource(schema.GroupVersionKind{Kind: gk.Kind})
	return plural.Resource + "." + gk.Group
}

// RoleOf returns the role of a part, or Unrelated for any other object.
func (r *Required) RoleOf(ref model.Reference) Role { return r.roles[ref] }

// DefinedBy returns the parts whose kind the CRD defines. It returns nil if ref is not a CRD.
func (r *Required) DefinedBy(ref model.Reference) []model.Reference {
	if ref.Kind != "CustomResourceDefinition" {
		return nil
	}
	return r.byCRD[ref.Name]
}

// Has reports whether an object is a part, or the CRD of one.
func (r *Required) Has(ref model.Reference) bool {
	return r.RoleOf(ref) != Unrelated || len(r.DefinedBy(ref)) > 0
}
