package nodepool

import (
	"fmt"
	"slices"
	"time"
)

// simulator steps through the operator's reconciles in one World (a guess at its unknown inputs), to
// forecast what an edit does. The workload is the pool's MachineDeployment or MachineSet. Each
// reconcile picks an effective payload (Decision.Effective), whose Secrets it maintains.
//
// In World, H, D and C are the payload hash that the operator would generate now (current), that the
// workload references (deployed), and that last reached all nodes (completed). V, DV and S are the
// requested, deployed and completed version. R and Rw are the rollout hash, which covers only what
// users request, with and without the version. Baseline is Rw at the last completion.
type simulator struct {
	*Pool
	World
	// templatePending is true until the machine template is switched.
	templatePending                                       bool
	describedNewSecrets, describedRetirement, nodesRolled bool
}

// maxReconciles is more than any change takes.
const maxReconciles = 6

func (p *Pool) simulate(w World, e Edit) *Forecast {
	sim := &simulator{Pool: p, World: w, templatePending: e.Template}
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
	sim.Rewrite = sim.templatePending // a new template makes the operator write the workload
	d := Decide(sim.World)
	out = ForecastPass{State: d.State, Does: sim.createSecrets(d)}
	retirements := sim.retireOldSecrets(d)
	writesPayloadOrVersion := sim.updatesWorkload(d)
	switch {
	case writesPayloadOrVersion || sim.templatePending:
		out.Does = append(out.Does, sim.updateWorkload(d, writesPayloadOrVersion))
	case sim.Moving || sim.awaitsCompletion(): // Moving means that machines are being replaced
		out.Does = append(out.Does, sim.recordCompletion())
	default:
		out.Does = append(out.Does, idleText(d.State))
		done = true
	}

	out.Does = append(out.Does, retirements...)
	if sim.awaitsFirstBaseline() {
		sim.Baseline = sim.Rw
	}
	return out, done
}

// updatesWorkload reports whether the reconcile writes another payload or version to the workload.
func (sim *simulator) updatesWorkload(d Decision) bool {
	reference := ""
	if sim.D != "" {
		reference = SecretName(UserDataSecret, sim.Name, sim.D)
	}
	writes := (&possibleWorld{sim.World, d}).workloadWrites(reference, sim.Name)
	return slices.Contains([]Answer{writes.Version, writes.Config, writes.Revert}, Yes)
}

// awaitsCompletion reports whether the pool has yet to record the deployed payload as completed.
func (sim *simulator) awaitsCompletion() bool {
	switch {
	case sim.versionNotCompleted():
		return true
	case sim.deployedHash() != "" && sim.deployedAhead():
		return true
	}
	return sim.hasRolloutHash() && sim.InProgress != ""
}

// createSecrets describes the creation of a new payload's Secrets, at most once.
func (sim *simulator) createSecrets(d Decision) []string {
	isNewPayload := !isKnownValue(d.Effective) && d.Effective == sim.H // the edit's hash is only a placeholder
	if !isNewPayload || sim.describedNewSecrets {
		return nil
	}
	sim.describedNewSecrets = true
	return []string{"the operator creates a new token Secret and user data Secret"}
}

// retireOldSecrets describes what happens to the Secrets of the completed payload, at most once.
func (sim *simulator) retireOldSecrets(d Decision) []string {
	retires := sim.retiresCompletedSecrets(d.Outdated) && sim.completedHash() != d.Effective
	if !retires || sim.describedRetirement {
		return nil
	}

	sim.describedRetirement = true
	old := "the last completed rollout"
	if isKnownValue(sim.C) {
		old = "payload " + sim.C
	}

	when := "two hours after that reconcile"
	s, ok := sim.Secret(TokenSecret, sim.C)
	hasExpiry := ok && s.Marked
	if hasExpiry && !s.Expires.IsZero() {
		when = "at " + s.Expires.UTC().Format(time.RFC3339)
	}

	text := "the old token Secret, of " + old + ", expires " + when
	if sim.retainsUserData() {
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
		abandoned := sim.deployedAhead() && sim.deployedHash() != d.Effective
		secretsGetCleanedUp := abandoned && sim.Janitor
		if secretsGetCleanedUp && isKnownValue(sim.deployedHash()) {
			cleanupNote = "; the operator cleans up the Secrets of the abandoned payload " + sim.D
		}

		sim.D = d.Effective
		sim.DV = sim.V
		sim.InProgress = sim.R
		if sim.Generation == GenerationC { // only the newest operator design records it on the workload
			sim.Target = sim.R
		}
	}

	sim.templatePending = false
	if onlyTemplate && sim.UpgradeType == "InPlace" {
		return "the machine template changes: new nodes use it, and existing nodes do not roll"
	}

	sim.Moving = true
	sim.nodesRolled = true
	text := sim.nodesText("roll") + sim.strategyText() + cleanupNote
	if onlyTemplate {
		return "the machine template changes: " + text + ", with the same payload"
	}
	return text
}

// recordCompletion records the deployed payload and version as completed, as the operator does once all
// nodes have them.
func (sim *simulator) recordCompletion() string {
	sim.S = sim.V
	sim.InProgress = ""
	sim.Moving = false
	sim.CompletedKey = true

	sim.C = sim.D
	if sim.Generation == GenerationA { // the oldest operator design, which has no rollout hash
		sim.C = sim.H
	} else {
		sim.Baseline = sim.Rw
	}
	return "when " + sim.nodesText("have the change") + ", the operator records the rollout as complete"
}

func (sim *simulator) strategyText() string {
	switch {
	case sim.UpgradeType == "InPlace":
		return ", in place"
	case sim.Pool.Workload != nil && sim.Pool.Workload.OnDelete:
		return " as you delete each Machine (strategy OnDelete)"
	}
	return " (upgrade type Replace)"
}

// nodesText returns a phrase such as "3 nodes roll". verb is "roll" or "have the change".
func (sim *simulator) nodesText(verb string) string {
	if sim.Pool.Workload == nil || sim.Pool.Workload.Counters.Desired == nil {
		return "all nodes " + verb
	}

	switch n := *sim.Pool.Workload.Counters.Desired; {
	case n == 1 && verb == "roll":
		return "1 node rolls"
	case n == 1:
		return "the node has the change"
	case verb == "roll":
		return fmt.Sprintf("%d nodes roll", n)
	default:
		return fmt.Sprintf("all %d nodes %s", n, verb)
	}
}

func idleText(s State) string {
	switch s {
	case ManagementDrift, CompletedDrift:
		return "no node rolls: the operator postpones HyperShift's own change of the payload until the next rollout"
	}
	return "nothing is left to do"
}

func (sim *simulator) nextEditAdvice() string {
	if !sim.nodesRolled {
		return "at any time"
	}
	return "after the NodePool has recorded this rollout as complete; if you roll the pool again before that, the nodes that were just updated roll a second time"
}
