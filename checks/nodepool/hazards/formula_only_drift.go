package hazards

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var formulaOnlyDrift = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/formula-only-drift", Severity: model.Info,
	Title: "The hash of a NodePool's ignition payload changed, but its content did not",
	Why: "HyperShift identifies each version of the nodes' ignition payload by a hash, and builds of the HyperShift operator differ in which inputs they hash. " +
		"After an upgrade of the operator, the same configuration can therefore have a new hash. " +
		"The NodePool's condition ConfigUpdatePending then reports a pending update, although nothing has changed for the nodes.",
	Fix:    "You do not need to do anything. The next rollout uses the new hash.",
	Source: "HyperShift, OCPBUGS-105865 and OCPBUGS-50860",
	Fails: example("--assume hash=ce3b0a98", sampleCluster+samplePool+sampleWorkload, "4.18.5", "4.23.1",
		"ConfigUpdatePending, status: \"False\"", "ConfigUpdatePending, status: \"True\", reason: ManagementConfigDrift"),
	Passes: example("--assume hash=8d3fc104", sampleCluster+samplePool+sampleWorkload, "4.18.5", "4.23.1",
		"ConfigUpdatePending, status: \"False\"", "ConfigUpdatePending, status: \"True\", reason: ManagementConfigDrift"),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	// Deployed is the hash that an earlier operator wrote to the MachineDeployment, and Current is the one
	// that the operator computes now. No object records Current while its rollout is postponed.
	hashes := p.Hashes
	versions := p.Versions
	defersPayloadOfUnknownHash := p.State == nodepool.ManagementDrift && !hashes.Current.Known
	if defersPayloadOfUnknownHash && p.Params.Payloads { // the user passed --payloads
		out.Skip(missingHash(p))
		return
	}

	bothSet := hashes.Current.Set() && hashes.Deployed.Set()
	differ := bothSet && hashes.Current.Value != hashes.Deployed.Value
	if p.Ended() || !differ {
		return
	}
	if p.HostedCluster == nil {
		out.Skip(missingCluster(p))
		return
	}

	older, okOld := payload.ParseHash(hashes.Deployed.Value)
	newer, okNew := payload.ParseHash(hashes.Current.Value)
	if !okOld || !okNew {
		return
	}

	sameRelease := versions.Requested.Set() && versions.Requested.Value == versions.Deployed.Value
	if !sameRelease || len(p.Payload.Difference) > 0 {
		return
	}
	// A formula is the list of inputs that one build of the operator hashes.
	if olderFormula, ok := payload.FormulaOnly(older, newer, p.Formulas(versions.Requested.Value)); ok {
		out.Report(markAssumed(p, newFinding(p, p.Object, p.Object.Get("status", "conditions"), fmt.Sprintf(
			"the hash of the nodes' payload changed from %s to %s, but its content appears to be the same. The HyperShift operator only computes the hash differently now (%s)",
			hashes.Deployed.Value, hashes.Current.Value, formulaNote(olderFormula)))))
	}
}}

func formulaNote(olderFormula payload.Variant) string {
	if olderFormula.Present() { // it is the latest known formula
		return "the newer operator hashes fewer inputs"
	}
	return "the older operator had " + olderFormula.Notes()
}
