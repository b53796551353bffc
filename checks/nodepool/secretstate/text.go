package secretstate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

// String is the summary in one line, such as
// "kept for payload d19f3a58; 6e02b7c4 expires (NewRollout or ContinuedRollout)".
func (s Summary) String() string {
	if s.hasNoSecretsYet() {
		return "none yet"
	}

	retired := slices.Concat(
		retiredText(s.Expiring, "expires", "expire"),
		retiredText(s.Expired, "has expired", "have expired"))

	parts := append([]string{s.outcomeText()}, retired...)
	if s.Outcome == Unknown && len(retired) > 0 {
		parts = slices.Concat(retired, []string{"the rest is unknown"})
	}
	return strings.Join(parts, "; ") + " (" + s.stateNames() + ")"
}

func (s Summary) hasNoSecretsYet() bool { return s.Outcome == Created && s.Payload == "" }

// Mark follows the first state in a table if the input also fits others that treat the Secrets alike.
const Mark = "*"

// Brief is the state for a table.
func (s Summary) Brief() string {
	switch {
	case len(s.States) == 1:
		return string(s.States[0])
	case s.Alike && len(s.States) > 1:
		return string(s.States[0]) + Mark
	}
	return "unknown"
}

// Footnote names the states that a marked one may also be.
func Footnote(states []nodepool.State) string {
	return string(states[0]) + Mark + " " + Alternatives(states)
}

// Alternatives is the Footnote without the marked state.
func Alternatives(states []nodepool.State) string {
	return "may also be " + joinWithOr(states[1:]) + ", with the same Secrets"
}

// Hazard warns of a state that harms new machines, and is "" if none of the states does.
func Hazard(states []nodepool.State) string {
	if len(states) < 2 || !slices.Contains(states, nodepool.CompletedDrift) {
		return ""
	}
	return "the state may also be CompletedDrift, in which the operator does not renew the token that new machines boot with, so they stop booting within 11 hours"
}

var briefOutcomes = map[Outcome]string{
	Unknown: "unknown",
	Kept:    "kept",
	Created: "to be created",
	Missing: "missing",
	Removed: "being removed",
}

func (s Summary) outcomeText() string {
	switch s.Outcome {
	case Kept, Created, Missing:
		return briefOutcomes[s.Outcome] + " for payload " + s.Payload
	case KeptForNow:
		return "kept for payload " + s.Payload + " for now"
	case Requested:
		if s.Payload != "" {
			return "kept or created for payload " + s.Payload
		}
		return "kept or created for the requested payload"
	default:
		return briefOutcomes[s.Outcome]
	}
}

func retiredText(payloads []string, singular, plural string) []string {
	switch len(payloads) {
	case 0:
		return nil
	case 1:
		return []string{payloads[0] + " " + singular}
	}
	return []string{fmt.Sprintf("%d payloads %s", len(payloads), plural)}
}

const maxNamedStates = 3

// stateNames lists the possible states. It calls none of them likely, because their order is fixed and
// would be wrong after a revert.
func (s Summary) stateNames() string {
	if n := len(s.States); n > maxNamedStates {
		return fmt.Sprintf("%s or one of %d other states", s.States[0], n-1)
	}
	return joinWithOr(s.States)
}

func joinWithOr(states []nodepool.State) string {
	n := len(states)
	if n <= 1 {
		return nodepool.JoinStates(states)
	}
	return nodepool.JoinStates(states[:n-1]) + " or " + string(states[n-1])
}

// Meaning explains a known state. It is "" if the possible states disagree.
func (s Summary) Meaning() string {
	switch {
	case s.hasNoSecretsYet():
		return "the operator stops before it creates the first Secrets and machines of this pool"
	case len(s.States) == 0, !s.Alike:
		return ""
	case len(s.States) > 1:
		return "the operator keeps the same Secrets in each of these states"
	}

	d, _ := Describe(string(s.States[0]))
	return d.Situation
}
