package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/preflight"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

const preflightGate = "MachineSetPreflightChecks"

// isStuck reports whether a pool rolls, but the preflight checks of its MachineSet block every new Machine.
func (m *assessment) isStuck(p *pool) bool { return p.Replaces() && m.failingPreflight(p) != "" }

// failingPreflight names the check that blocks every new Machine of a standalone MachineDeployment, or
// returns "". A topology upgrades its pools in a valid order, and other rules check their pinned versions.
func (m *assessment) failingPreflight(p *pool) string {
	return m.failingPreflightIn(m.newStore, p.new, p)
}

// skippedCheckReason says if the change skips the check at which an existing pool's rollout would stay stuck.
func (m *assessment) skippedCheckReason(p *pool) wording.Reason {
	if check := m.failingPreflightIn(m.oldStore, p.old, p); check != "" && m.failingPreflight(p) == "" {
		return preflightCheckSkipped.With(check)
	}
	return wording.Reason{}
}

// failingPreflightIn takes the checks to skip from the pool's old or new definition, and its store.
func (m *assessment) failingPreflightIn(store *objectStore, definition *model.Object, p *pool) string {
	if on, isSet := m.Gates[preflightGate]; isSet && !on {
		return ""
	}
	if p.Kind != model.MachineDeploymentKind.Kind || p.topology != nil {
		return ""
	}

	pool, controlPlane := m.skewVersions(p)
	return preflight.Pool{
		Version:             pool,
		ControlPlaneVersion: controlPlane,
		BootstrapTemplate:   model.RefKind(bootstrapRefOf(p)),
		ClusterHasTopology:  hasTopology(m.newStore.find(model.ClusterKind, p.Namespace, p.Cluster)),
		SkippedChecks:       preflight.SkippedChecks(definition, store.findReferenced(bootstrapRefOf(p), p.Namespace)...),
	}.FailingCheck()
}

func bootstrapRefOf(p *pool) model.Value {
	return p.new.Get("spec", "template", "spec", "bootstrap", "configRef")
}
