package hazards

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var formulaOnlyDrift = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/formula-only-drift", Severity: model.Info,
	Title:  "The hash changed, but the configuration did not",
	Why:    "Operator builds differ in what they hash. Both hashes come from the same machine configuration, so ConfigUpdatePending reports a pending update although no content changed.",
	Fix:    "No action is needed. The next rollout uses the new hash.",
	Source: "HyperShift, OCPBUGS-105865 and OCPBUGS-50860",
	Fails: example("--assume hash=ce3b0a98", sampleCluster+samplePool+sampleWorkload, "4.18.5", "4.23.1",
		"ConfigUpdatePending, status: \"False\"", "ConfigUpdatePending, status: \"True\", reason: ManagementConfigDrift"),
	Passes: example("--assume hash=8d3fc104", sampleCluster+samplePool+sampleWorkload, "4.18.5", "4.23.1",
		"ConfigUpdatePending, status: \"False\"", "ConfigUpdatePending, status: \"True\", reason: ManagementConfigDrift"),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	h := p.Hashes
	v := p.Versions
	driftsToUnknownHash := p.State == nodepool.ManagementDrift && !h.Current.Known
	if driftsToUnknownHash && p.Params.Payloads {
		out.Skip(missingHash(p))
		return
	}

	bothSet := h.Current.Set() && h.Deployed.Set()
	differ := bothSet && h.Current.Value != h.Deployed.Value
	if p.Ended() || !differ {
		return
	}
	if p.HostedCluster == nil {
		out.Skip(missingCluster(p))
		return
	}

	older, okOld := payload.ParseHash(h.Deployed.Value)
	newer, okNew := payload.ParseHash(h.Current.Value)
	if !okOld || !okNew {
		return
	}

	sameRelease := v.Requested.Set() && v.Requested.Value == v.Deployed.Value
	if !sameRelease || len(p.Payload.Difference) > 0 {
		return
	}
	if fit, ok := payload.FormulaOnly(older, newer, p.Formulas(v.Requested.Value)); ok {
		out.Report(markAssumed(p, newFinding(p, p.Object, p.Object.Get("status", "conditions"), fmt.Sprintf(
			"hashes %s and %s are consistent with the same machine configuration; only the formula differs (%s)",
			h.Deployed.Value, h.Current.Value, formulaNote(fit)))))
	}
}}

func formulaNote(fit payload.Variant) string {
	if fit.Present() {
		return "the newer operator hashes fewer inputs"
	}
	return "the older one: " + fit.Notes()
}
