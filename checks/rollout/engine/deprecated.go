package engine

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// ByContract evaluates changes by Cluster API's provider contract alone: the fields below spec that mean the
// same for every provider.
//
// Deprecated: rollout.Evaluate also knows what each provider does.
type ByContract struct {
	// Rolls are the fields that replace machines, InPlace those that never do.
	Rolls, InPlace []string
	// Validate is nil if the kind has no webhook.
	Validate Hook
}

// For a kind that it does not know, package provider describes only the contract.
const unspecifiedGroup, unspecifiedKind = "", ""

// ControlPlanes judges control planes of any kind.
//
// Deprecated: use rollout.Evaluate.
func ControlPlanes() ByContract {
	const noPrefix = ""
	contract := provider.ControlPlane(unspecifiedGroup, unspecifiedKind)
	return ByContract{Rolls: contract.Fields(provider.Replace, noPrefix), InPlace: contract.Fields(provider.None, noPrefix)}
}

// MachinePools judges MachinePools.
//
// Deprecated: use rollout.Evaluate.
func MachinePools() ByContract {
	// The contract is that of the pool's infrastructure. It lists the MachinePool's own fields under this prefix.
	const prefix = "MachinePool."
	contract := provider.MachinePool(unspecifiedGroup, unspecifiedKind)
	return ByContract{Rolls: contract.Fields(provider.Replace, prefix), InPlace: contract.Fields(provider.None, prefix), Validate: AdmitMachinePool}
}

// Admit implements Judge.
func (c ByContract) Admit(old, object Object) (_ []Refusal, err error) {
	defer recoverAsError(&err)
	if c.Validate == nil {
		return nil, nil
	}
	return c.Validate(old, object)
}

// Replaces implements Judge. An edit of a field in Rolls is a reason to replace machines. Without such an
// edit, one of a field in neither list makes the result Unsure.
func (c ByContract) Replaces(old, object Object, _ Observed, now time.Time) (out Reasons, _ error) {
	if old == nil {
		return out, nil
	}

	k := provider.Kind{
		Effects: []provider.Rule{{Effect: provider.Replace, Fields: c.Rolls}, {Effect: provider.None, Fields: c.InPlace}},
		// Each value names a normalizer, which makes equivalent spellings of that field equal.
		Formats: map[string]string{
			"template.spec.version": "version", "template.spec.bootstrap": "bootstrap",
			"infrastructureRef": "reference", "machineTemplate.infrastructureRef": "reference", "*.spec.infrastructureRef": "reference",
		},
	}
	// Changes omits the fields with the effect None, which are those of c.InPlace.
	for _, change := range k.Compare(provider.State{Object: old}, provider.State{Object: object}, now).Changes {
		if change.Effect == provider.Replace {
			out.Replace += fmt.Sprintf("%s: %v, %v required\n", change.Path, change.From, change.To)
		} else {
			out.Unsure = fmt.Sprintf("what the controller of %v does with the changed fields", object["kind"])
		}
	}
	return out, nil
}
