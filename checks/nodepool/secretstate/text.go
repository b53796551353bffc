package secretstate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/ordinary"
)

// For each ignition payload of a NodePool, HyperShift's operator has a token Secret and a user data Secret,
// named by the payload's hash. Whether it keeps, creates or removes them (the Outcome) follows from the
// pool's State, such as NewRollout. The input often fits several states, and a Summary has all of those.

// String is the summary in one line, such as "kept for payload d19f3a58; 6e02b7c4 expires (NewRollout)".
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
	return strings.Join(parts, "; ") + s.stateSuffix()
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

// IsOrdinaryRollout reports whether the possible states are those that no object tells apart during a rollout.
func IsOrdinaryRollout(states []nodepool.State) bool { return ordinary.IsRollout(states) }

// Footnote explains the Mark below a table: "NewRollout* may also be ContinuedRollout, with the same Secrets".
func Footnote(states []nodepool.State) string {
	text := string(states[0]) + Mark + " " + Alternatives(states)
	if ordinary.IsRollout(states) {
		return text + "; they differ only by an upgrade of the operator during the rollout"
	}
	return text
}

// Alternatives names all states but the first: "may also be ContinuedRollout, with the same Secrets".
func Alternatives(states []nodepool.State) string {
	return "may also be " + joinWithOr(states[1:]) + ", with the same Secrets"
}

// Hazard returns a warning if CompletedDrift, which harms new machines, is one of several possible states.
// Otherwise it returns "". If that is the only state, the risk is certain, and reports word it differently.
func Hazard(states []nodepool.State) string {
	if len(states) < 2 || !slices.Contains(states, nodepool.CompletedDrift) {
		return ""
	}
	return "do not leave a rollout stuck or paused: the input does not show whether the operator renews the token that new machines boot with, which otherwise expires within 11 hours"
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

// stateSuffix names one state, or the two of an ordinary rollout, because a longer list gives the reader nothing to
// act on. The possible states are sorted by how common they are, so the first need not be the likeliest for this pool.
func (s Summary) stateSuffix() string {
	switch len(s.States) {
	case 0:
		return ""
	case 1:
		return " (" + string(s.States[0]) + ")"
	}
	if ordinary.IsRollout(s.States) {
		return " (" + joinWithOr(s.States) + ")"
	}
	return " (possibly " + string(s.States[0]) + ")"
}

func joinWithOr(states []nodepool.State) string {
	n := len(states)
	if n <= 1 {
		return nodepool.JoinStates(states)
	}
	return nodepool.JoinStates(states[:n-1]) + " or " + string(states[n-1])
}

// Meaning explains a known state. It is "" if several states are possible, except in an ordinary rollout.
func (s Summary) Meaning() string {
	switch {
	case s.hasNoSecretsYet():
		return "the operator stops before it creates the first Secrets and machines of this pool"
	case ordinary.IsRollout(s.States):
		return "the operator " + ordinary.Meaning
	case len(s.States) != 1:
		return ""
	}

	d, _ := Describe(string(s.States[0]))
	return d.Situation
}
