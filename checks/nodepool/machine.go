package nodepool

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Machine is a Machine of a pool.
type Machine struct {
	Object *model.Object
	// Reference is bootstrap.dataSecretName, "" when absent.
	Reference string
	// Node is the node that joined, "" when none has.
	Node string
	// Deleting tells that the machine has a deletion timestamp.
	Deleting bool
}

func newMachine(o *model.Object) *Machine {
	return &Machine{
		Object:    o,
		Reference: o.Find("spec", "bootstrap", "dataSecretName").Text(),
		Node:      o.Find("status", "nodeRef", "name").Text(),
		Deleting:  conditions.IsDeleting(o),
	}
}

// hasInstance reports whether the infrastructure provider has created the Machine's instance.
func (m *Machine) hasInstance() bool {
	if m.Object.Find("spec", "providerID").Text() != "" {
		return true
	}
	// A dump may have been stripped of the provider ID.
	phase := m.Object.Find("status", "phase").Text()
	return phase == "Provisioned" || phase == "Running"
}

func ownerName(o *model.Object, kind string) (name string, ok bool) {
	owner := o.Get("metadata", "ownerReferences").ItemWith("kind", kind)
	return owner.Find("name").Text(), owner.Present()
}

// Startup is how long a machine may take to become a node before it counts as blocking the rollout. It
// is the default of MachineHealthChecks.
const Startup = 10 * time.Minute

// Owner is the NodePool, as "namespace/name", that the operator made the object
// for.
func Owner(o *model.Object) (pool string, ok bool) { return o.Annotation(wellknown.NodePoolAnnotation) }
