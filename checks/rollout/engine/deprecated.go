package engine

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// ByContract evaluates changes to a kind from two lists of fields below spec.
//
// Deprecated: rollout.Evaluate also knows what each provider does.
type ByContract struct {
	// Rolls are the fields that replace machines, InPlace those that never do.
	Rolls, InPlace []string
	// Validate is nil if the kind has no webhook.
	Validate Hook
}

// ControlPlanes judges control planes of any kind.
//
// Deprecated: use rollout.Evaluate.
func ControlPlanes() ByContract {
	k := provider.ControlPlane("", "")
	return ByContract{Rolls: k.Fields(provider.Replace, ""), InPlace: k.Fields(provider.None, "")}
}

// MachinePools judges MachinePools.
//
// Deprecated: use rollout.Evaluate.
func MachinePools() ByContract {
	const owner = "MachinePool."
	k := provider.MachinePool("", "")
	return ByContract{Rolls: k.Fields(provider.Replace, owner), InPlace: k.Fields(provider.None, owner), Validate: AdmitMachinePool}
}

// Admit implements Judge.
func (c ByContract) Admit(old, object Object) (_ []Refusal, err error) {
	defer recoverAsError(&err)
	if c.Validate == nil {
		return nil, nil
	}
	return c.Validate(old, object)
}

// Replaces implements Judge.
func (c ByContract) Replaces(old, object Object, _ Observed, now time.Time) (out Reasons, _ error) {
	if old == nil {
		return out, nil
	}

	k := provider.Kind{
		Effects: []provider.Rule{{Effect: provider.Replace, Fields: c.Rolls}, {Effect: provider.None, Fields: c.InPlace}},
		Formats: map[string]string{
			"template.spec.version": "version", "template.spec.bootstrap": "bootstrap",
			"infrastructureRef": "reference", "machineTemplate.infrastructureRef": "reference", "*.spec.infrastructureRef": "reference",
		},
	}
	for _, change := range k.Compare(provider.State{Object: old}, provider.State{Object: object}, now).Changes {
		if change.Effect == provider.Replace {
			out.Replace += fmt.Sprintf("%s: %v, %v required\n", change.Path, change.From, change.To)
		} else {
			out.Unsure = fmt.Sprintf("what the controller of %v does with the changed fields", object["kind"])
		}
	}
	return out, nil
}
