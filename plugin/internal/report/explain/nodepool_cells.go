package explain

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
)

// rolloutText returns the ROLLOUT cell of a HyperShift NodePool, such as "rolling 2/5". Each fact about the
// rollout is Yes, No or Unknown, so the cell is "?" if the input decides none of them.
func rolloutText(p *nodepool.Pool) string {
	r := p.Rollout
	progress := ""
	if r.Updated != nil && r.Desired != nil {
		progress = fmt.Sprintf(" %d/%d", *r.Updated, *r.Desired)
	}
	replacesMachines, isBlocked := r.Active == nodepool.Yes, len(r.BlockedBy) > 0

	switch {
	case p.State == nodepool.Deleting, lacksStatusAndMachineDeployment(p):
		return "-"
	case p.Paused():
		return "paused"
	case replacesMachines && isBlocked:
		return "blocked" + progress
	case p.WillWrite() == nodepool.Yes: // The operator is about to update the MachineDeployment.
		return "next reconcile"
	case replacesMachines:
		return "rolling" + progress
	case isBlocked:
		return "blocked"
	case r.Complete == nodepool.Yes:
		return "complete"
	case r.Complete == nodepool.No:
		return "scaling" + progress
	}
	return "?"
}

// lacksStatusAndMachineDeployment is true of a NodePool from a git repository. An in-place pool's MachineSet
// counts as its MachineDeployment.
func lacksStatusAndMachineDeployment(p *nodepool.Pool) bool {
	return hasOnlyManifest(p.Health()) && p.Workload == nil
}

// ReleaseText returns a NodePool's release, or "4.17.0 to 4.18.0" during an upgrade.
func ReleaseText(p *nodepool.Pool) string {
	have, want := p.Versions.Completed, p.Versions.Requested
	switch {
	case !want.Known || want.Value == have.Value:
		return cmp.Or(have.Value, "?")
	case have.Value == "":
		return want.Value
	}
	return have.Value + " to " + want.Value
}

// unconfirmedGeneration is how a Line stores generation C if it is Unconfirmed. Stored reports have this text.
const unconfirmedGeneration = "B/C"

// storedGeneration returns the text that a Line keeps for operatorText.
func storedGeneration(operator nodepool.Operator) string {
	if operator.Unconfirmed {
		return unconfirmedGeneration
	}
	return string(operator.Value)
}

// operatorText returns the OPERATOR cell. It says what the HyperShift operator does if HyperShift itself
// changes the nodes' ignition payload, as with a new HAProxy image. Its older releases, generation A, roll
// the nodes at once. Generation C defers that to the user's next edit.
func operatorText(generation string) string {
	switch nodepool.Generation(generation) {
	case nodepool.GenerationA:
		return "rolls"
	case nodepool.GenerationC, "B": // Stored reports of earlier releases may have the generation B.
		return "defers"
	case unconfirmedGeneration:
		return "may-defer"
	}
	return generation
}

// secretsText returns the SECRETS cell: the state, such as NewRollout, that decides which ignition Secrets
// the operator keeps.
func secretsText(l *Line) string {
	if !l.IsNodePool() {
		return "-"
	}
	return cmp.Or(l.secretState, StateText(l.State))
}

// showsOneOfSeveralStates reports whether the input allows several states (candidates), and the line
// shows only the first, with a footnote mark.
func (l *Line) showsOneOfSeveralStates() bool {
	return len(l.candidates) > 1 && l.secretState == string(l.candidates[0])+secretstate.Mark
}

func candidatesText(list []nodepool.State) string {
	if len(list) < 2 {
		return "-"
	}
	return strings.Join(stateNames(list), ",")
}
