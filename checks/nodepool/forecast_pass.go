package nodepool

import (
	"slices"
	"time"
)

// simulator plays the HyperShift operator's reconciles after an edit of a NodePool. For a new
// spec.config, it gives three passes:
//
//	NewRollout  the operator creates a new token Secret and user data Secret; 12 nodes roll ...
//	NewRollout  when all 12 nodes have the change, the operator records the rollout as complete
//	Steady      nothing is left to do
//
// Each reconcile picks an effective payload (Decision.Effective), whose Secrets it maintains. That
// payload is deployed once the MachineDeployment or MachineSet (the workload) references it, and
// completed once all nodes have it.
type simulator struct {
	// pool is the state before the edit, and is only read.
	pool *Pool
	// world has the operator's hashes and versions, which each reconcile changes.
	world World
	// templatePending is true until the machine template is switched.
	templatePending bool
	nodesRolled     bool
	// The operator repeats these actions in every reconcile, but a forecast mentions them once.
	describedNewSecrets, describedRetirement bool
}

// maxReconciles is more than any change takes.
const maxReconciles = 6

func (p *Pool) simulate(w World, e Edit) *Forecast {
	sim := &simulator{pool: p, world: w, templatePending: e.Template}
	out := &Forecast{From: p.State}
	for range maxReconciles {
		pass, done := sim.reconcile()
		out.Passes = append(out.Passes, pass)
		if done {
			break
		}
	}

	out.NextEdit = sim.nextEditAdvice()
	return out
}

// reconcile simulates one reconcile, or the wait for the nodes to be updated. done is true if nothing
// follows.
func (sim *simulator) reconcile() (out ForecastPass, done bool) {
	sim.world.Rewrite = sim.templatePending // a new template makes the operator write the workload
	d := Decide(sim.world)
	out = ForecastPass{State: d.State, Does: sim.createSecrets(d)}
	retirements := sim.retireOldSecrets(d) // listed last, but depends on the hashes before the write
	writesPayloadOrVersion := sim.writesPayloadOrVersion(d)
	nodesAreRolling := sim.world.Moving
	switch {
	case writesPayloadOrVersion || sim.templatePending:
		out.Does = append(out.Does, sim.updateWorkload(d, writesPayloadOrVersion))
	case nodesAreRolling || sim.awaitsCompletion():
		out.Does = append(out.Does, sim.recordCompletion())
	default:
		out.Does = append(out.Does, idleText(d.State))
		done = true
	}

	out.Does = append(out.Does, retirements...)
	// The baseline annotation records which of the user's configurations is rolled out. If the NodePool lacks
	// it, the operator takes the present configuration as rolled out.
	if sim.world.awaitsFirstBaseline() {
		sim.world.Baseline = sim.world.RequestedConfigHash
	}
	return out, done
}

// writesPayloadOrVersion reports whether the reconcile gives the workload another payload or version. The
// operator does so for a new release, for a new configuration, or to revert an unfinished rollout.
func (sim *simulator) writesPayloadOrVersion(d Decision) bool {
	dataSecretName := ""
	if sim.world.DeployedHash != "" {
		dataSecretName = SecretName(UserDataSecret, sim.pool.Name, sim.world.DeployedHash)
	}
	decided := &possibleWorld{World: sim.world, Decision: d}
	reasons := decided.workloadWrites(dataSecretName, sim.pool.Name)
	return slices.Contains([]Answer{reasons.Version, reasons.Config, reasons.Revert}, Yes)
}

// awaitsCompletion reports whether the pool has yet to record the deployed payload as completed.
func (sim *simulator) awaitsCompletion() bool {
	switch {
	case sim.world.versionNotCompleted():
		return true
	case sim.world.DeployedHash != "" && sim.world.deployedDiffersFromCompleted():
		return true
	}
	hasInProgressAnnotation := sim.world.InProgress != ""
	return sim.world.operatorHasRolloutHash() && hasInProgressAnnotation
}

// createSecrets describes the creation of a new payload's Secrets, at most once.
func (sim *simulator) createSecrets(d Decision) []string {
	// The forecast does not compute the hash of the edited payload, so a placeholder marks that payload.
	hasPlaceholderHash := !isKnownValue(d.Effective)
	isNewPayload := hasPlaceholderHash && d.Effective == sim.world.CurrentHash
	if !isNewPayload || sim.describedNewSecrets {
		return nil
	}
	sim.describedNewSecrets = true
	return []string{"the operator creates a new token Secret and user data Secret"}
}

// retireOldSecrets describes what happens to the Secrets of the completed payload, at most once.
func (sim *simulator) retireOldSecrets(d Decision) []string {
	retires := sim.world.retiresCompletedSecrets(d.Outdated) && sim.world.CompletedHash != d.Effective
	if !retires || sim.describedRetirement {
		return nil
	}

	sim.describedRetirement = true
	old := "the last completed rollout"
	if isKnownValue(sim.world.CompletedHash) {
		old = "payload " + sim.world.CompletedHash
	}

	when := "two hours after that reconcile"
	s, ok := sim.pool.Secret(TokenSecret, sim.world.CompletedHash)
	if ok && s.HasExpiry && !s.Expires.IsZero() {
		when = "at " + s.Expires.UTC().Format(time.RFC3339)
	}

	text := "the old token Secret, of " + old + ", expires " + when
	if sim.pool.retainsUserData() {
		return []string{text}
	}
	return []string{text + ", and the old user data Secret is deleted"}
}

// updateWorkload points the workload to the effective payload, switches its machine template, or both,
// and describes the result.
func (sim *simulator) updateWorkload(d Decision, writesPayloadOrVersion bool) string {
	onlyTemplate := sim.templatePending && !writesPayloadOrVersion
	cleanupNote := ""
	if writesPayloadOrVersion {
		cleanupNote = sim.abandonedPayloadNote(d)
		sim.world.deploy(d.Effective)
	}

	sim.templatePending = false
	if onlyTemplate && sim.pool.UpgradeType == "InPlace" {
		return "the machine template changes: new nodes use it, and existing nodes do not roll"
	}

	sim.world.Moving = true
	sim.nodesRolled = true
	text := sim.nodesRollText() + sim.strategyText() + cleanupNote
	if onlyTemplate {
		return "the machine template changes: " + text + ", with the same payload"
	}
	return text
}

// abandonedPayloadNote mentions the cleanup after an unfinished rollout that the edit supersedes, or is "".
func (sim *simulator) abandonedPayloadNote(d Decision) string {
	deployed := sim.world.DeployedHash
	abandoned := sim.world.deployedDiffersFromCompleted() && deployed != d.Effective
	platformCleansUp := sim.world.Janitor
	if abandoned && platformCleansUp && isKnownValue(deployed) {
		return "; the operator cleans up the Secrets of the abandoned payload " + deployed
	}
	return ""
}

// recordCompletion records the deployed payload and version as completed, as the operator does once all
// nodes have them.
func (sim *simulator) recordCompletion() string {
	sim.world.completeRollout()
	return "when " + sim.nodesHaveChangeText() + ", the operator records the rollout as complete"
}
