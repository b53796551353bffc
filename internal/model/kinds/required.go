package kinds

import (
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Required indexes the objects without which machines cannot be created or kept. These are the parts that
// clusters and pools refer to, such as the AWSMachineTemplate of a MachineDeployment, and their CRDs.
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
			if _, seen := r.roles[part.Reference]; !seen {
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
