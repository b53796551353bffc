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
	retired := slices.Concat(
		retiredText(s.Expiring, "expires", "expire"),
		retiredText(s.Expired, "has expired", "have expired"))

	parts := append([]string{s.outcomeText()}, retired...)
	if s.Outcome == Unknown && len(retired) > 0 {
		parts = slices.Concat(retired, []string{"the rest is unknown"})
	}
	return strings.Join(parts, "; ") + " (" + s.stateNames() + ")"
}

// Brief is the summary for a table: the state if it is known, else the outcome.
func (s Summary) Brief() string {
	if len(s.States) == 1 {
		return string(s.States[0])
	}
	return briefOutcomes[s.Outcome]
}

var briefOutcomes = map[Outcome]string{
	Unknown:    "unknown",
	Kept:       "kept",
	Created:    "to be created",
	Missing:    "missing",
	KeptForNow: "kept for now",
	Requested:  "kept or created",
	Removed:    "being removed",
}

func (s Summary) outcomeText() string {
	switch s.Outcome {
	case Kept, Created, Missing:
		return briefOutcomes[s.Outcome] + " for payload " + s.Payload
	case KeptForNow:
		return "kept for payload " + s.Payload + s.reservations()
	case Requested:
		if s.Payload != "" {
			return "kept or created for payload " + s.Payload
		}
		return "kept or created for the requested payload"
	default:
		return briefOutcomes[s.Outcome]
	}
}

// reservations say how the deployed payload may fail to be the effective one.
func (s Summary) reservations() string {
	text := ""
	if slices.ContainsFunc(s.States, func(state nodepool.State) bool { return slices.Contains(replacing, state) }) {
		text = " unless it is superseded"
	}
	if slices.Contains(s.States, nodepool.CompletedDrift) {
		text += ", but perhaps not refreshed"
	}
	return text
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

// mostNamed is how many states a summary names and explains.
const mostNamed = 3

func (s Summary) stateNames() string {
	n := len(s.States)
	switch {
	case n <= 1:
		return nodepool.JoinStates(s.States)
	case n > mostNamed:
		return fmt.Sprintf("%s or one of %d other states", s.States[0], n-1)
	}
	return nodepool.JoinStates(s.States[:n-1]) + " or " + string(s.States[n-1])
}

// situations say when a pool is in a state.
var situations = map[nodepool.State]string{
	nodepool.Steady:            "the deployed payload is current",
	nodepool.ManagementDrift:   "a management-side change waits for the next rollout",
	nodepool.CompletedDrift:    "only the completed payload differs from the current one",
	nodepool.NewRollout:        "a requested change is starting or rolling out",
	nodepool.ContinuedRollout:  "a management-side change arrived during the rollout",
	nodepool.AdoptedRollout:    "the operator took over a rollout that it has no record of",
	nodepool.SupersededRollout: "another change was requested during the rollout",
	nodepool.Settled:           "the deployed payload is current",
	nodepool.Rolling:           "nodes are getting the current payload",
	nodepool.WillRoll:          "a change waits for the next reconcile",
	nodepool.Deleting:          "the Secrets go with the pool",
	nodepool.Unsupported:       "the operator is not supported",
}

// Meaning explains a known state. Of several, it says what would make it another than the ordinary one.
func (s Summary) Meaning() string {
	switch n := len(s.States); {
	case n == 0:
		return ""
	case n == 1:
		return situations[s.States[0]]
	case n > mostNamed:
		return "the others are " + nodepool.JoinStates(s.States[1:])
	}

	text := "normally " + string(s.States[0])
	for _, other := range s.States[1:] {
		text += "; " + string(other) + " if " + situations[other]
	}
	return text
}
