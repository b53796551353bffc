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
}, Check: checkFormulaOnlyDrift}

// checkFormulaOnlyDrift compares the hash that an earlier operator wrote to the MachineDeployment with the
// one that the operator computes now.
func checkFormulaOnlyDrift(p *nodepool.Pool, out *model.Sink) {
	oldHash, newHash := p.Hashes.Deployed, p.Hashes.Current
	// No object records the new hash while the operator postpones its rollout.
	rolloutIsPostponed := p.State == nodepool.ManagementDrift
	if rolloutIsPostponed && !newHash.Known && p.Params.Payloads {
		out.Skip(missingHash(p))
		return
	}

	hashChanged := newHash.Set() && oldHash.Set() && newHash.Value != oldHash.Value
	if p.IsDeletingOrUnsupported() || !hashChanged {
		return
	}
	if p.HostedCluster == nil {
		out.Skip(missingCluster(p))
		return
	}
	if olderFormula, ok := findOlderFormula(p, oldHash.Value, newHash.Value); ok {
		out.Report(markAssumed(p, newFinding(p, p.Object, p.Object.Get("status", "conditions"), fmt.Sprintf(
			"the hash of the nodes' payload changed from %s to %s, but its content appears to be the same. The HyperShift operator only computes the hash differently now (%s)",
			oldHash.Value, newHash.Value, formulaNote(olderFormula)))))
	}
}

// findOlderFormula returns how the old hash was computed, if both hashes are of the same content. The
// operator hashes the machine configuration, followed by inputs that depend on its build: its formula.
// The hash, FNV, can be run backwards. If stripping one known formula from the old hash and another
// from the new hash leaves the same value, the configuration is the same.
func findOlderFormula(p *nodepool.Pool, oldHash, newHash string) (payload.Variant, bool) {
	older, okOld := payload.ParseHash(oldHash)
	newer, okNew := payload.ParseHash(newHash)
	if !okOld || !okNew {
		return payload.Variant{}, false
	}

	release := p.Versions.Requested
	sameRelease := release.Set() && release.Value == p.Versions.Deployed.Value
	if !sameRelease || len(p.Payload.Difference) > 0 {
		return payload.Variant{}, false
	}
	return payload.FormulaOnly(older, newer, p.Formulas(release.Value))
}

func formulaNote(olderFormula payload.Variant) string {
	if olderFormula.Present() { // it is the latest known formula
		return "the newer operator hashes fewer inputs"
	}
	return "the older operator had " + olderFormula.Notes()
}
