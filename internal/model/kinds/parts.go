package kinds

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Part is an object that a Cluster, ClusterClass, control plane or pool refers to for its
// machines. Cluster API accepts any API group there.
type Part struct {
	model.Reference
	// Role follows from the place of the reference.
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

// HasParts reports whether Parts may find any for objects of a kind.
func HasParts(gk model.GroupKind) bool {
	if strings.HasSuffix(gk.Kind, "ControlPlane") {
		return gk.Group != HyperShift
	}
	return gk.Group == ClusterAPI && slices.Contains([]string{"Cluster", "ClusterClass", "MachineDeployment", "MachineSet", "MachinePool"}, gk.Kind)
}

// providerGroups begin the API groups of providers, also of those that are not below Cluster API's.
var providerGroups = []string{"infrastructure.", "bootstrap.", "controlplane.", AgentProvider}

// LooksLikePart reports whether a kind is named as only those of providers are. Readers keep such
// kinds before they have seen a reference to one.
func LooksLikePart(gk model.GroupKind) bool {
	if strings.HasSuffix(gk.Kind, "MachineTemplate") {
		return true
	}

	ofProvider := slices.ContainsFunc(providerGroups, func(prefix string) bool { return strings.HasPrefix(gk.Group, prefix) })
	return ofProvider && RoleOfPart(gk) != Unclassified
}

// MayBePart is wider than LooksLikePart: it also holds for the CephCluster of an add-on.
func MayBePart(gk model.GroupKind) bool {
	suffixes := []string{"Cluster", "ControlPlane", "MachinePool", "ClusterTemplate", "ControlPlaneTemplate", "MachinePoolTemplate", "ConfigTemplate", "BootstrapTemplate"}
	for _, suffix := range suffixes {
		if gk.Kind != suffix && strings.HasSuffix(gk.Kind, suffix) {
			return true
		}
	}
	return LooksLikePart(gk)
}

// OwnGroup reports whether a provider has an API group outside Cluster API's. A reference without
// a group names nothing.
func (p Part) OwnGroup() bool { return strings.Contains(p.Group, ".") && !InAPI(p.Group) }

// Parts lists those of an object, which may be nil. They are in its own namespace, whatever the
// reference says: v1beta2 has no such field.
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

// add skips an incomplete reference, and a second one to the same object.
func (l *partList) add(role Role, at model.Value) {
	name := at.Find("name").Text()
	if name == "" {
		return
	}

	ref := model.Reference{GroupKind: model.RefKind(at), Namespace: l.namespace, Name: name}
	if ref.Kind != "" && !Names(l.parts, ref) {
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

// addClass reads the places of v1beta2 and of v1beta1.
func (l *partList) addClass(spec model.Value) {
	slots := []model.Value{spec.Find("infrastructure"), spec.Find("controlPlane"), spec.Find("controlPlane", "machineInfrastructure")}
	workers := slices.Concat(spec.Find("workers", "machineDeployments").Items(), spec.Find("workers", "machinePools").Items())
	for _, worker := range workers {
		slots = append(slots, worker.Find("infrastructure"), worker.Find("bootstrap"))
		slots = append(slots, worker.Find("template", "infrastructure"), worker.Find("template", "bootstrap"))
	}

	for _, slot := range slots {
		l.add(Template, slot.Find("templateRef"))
		l.add(Template, slot.Find("ref"))
	}
}

// Names reports whether an object is among some parts.
func Names(parts []Part, ref model.Reference) bool {
	return slices.ContainsFunc(parts, func(p Part) bool { return p.Reference == ref })
}

// Referrers lists the objects of some snapshots that may have parts. A snapshot may be nil.
func Referrers(snapshots ...*model.Snapshot) []*model.Object {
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

// Required is what some objects need in order to keep and make machines: their parts, and the
// CRDs of those.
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

// crdName is the name that Cluster API's contract prescribes. Readers drop the spec of most CRDs.
func crdName(gk model.GroupKind) string {
	plural, _ := meta.UnsafeGuessKindToResource(schema.GroupVersionKind{Kind: gk.Kind})
	return plural.Resource + "." + gk.Group
}

// RoleOf is Unrelated for an object that is no part.
func (r *Required) RoleOf(ref model.Reference) Role { return r.roles[ref] }

// DefinedBy lists the parts whose kind an object defines, if it is a CRD.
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
