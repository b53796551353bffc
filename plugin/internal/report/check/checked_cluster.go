package check

import "github.com/rollout-pin/kubectl-rollout-pin/checks/topology"

// CheckedCluster is the change of one Cluster, with its evaluated outcome.
type CheckedCluster struct {
	*topology.Change
	topology.Outcome
	// Folder distinguishes Clusters that have the same name in several folders.
	Folder string
}

// whyNotPlanned says why the change has no upgrade plan, or returns "". Stuck is set if admission
// accepts the change, but the controller then fails.
func (c CheckedCluster) whyNotPlanned() string {
	switch {
	case c.Stuck != "":
		return "the change is accepted, but then " + c.Stuck
	case c.Refused:
		return "refused: nothing rolls"
	case c.Undecided != "":
		return "unknown: " + c.Undecided
	}
	return ""
}

// isConditional reports whether missing input could change the upgrade plan of an accepted change.
func (c CheckedCluster) isConditional() bool { return c.Conditional && !c.Refused }

// stalled says where an accepted upgrade through several versions stops, or returns "".
func (c CheckedCluster) stalled() string {
	if c.Refused {
		return ""
	}
	return c.Stalled
}

// nextEdits returns the smaller edits by which a refused change can be made.
func (c CheckedCluster) nextEdits() []string {
	if !c.Refused {
		return nil
	}
	return c.NextEdits
}

// isRefusedByAdmission excludes a Stuck change, which the webhook accepts and the controller then fails on.
func (c CheckedCluster) isRefusedByAdmission() bool { return c.Refused && c.Stuck == "" }
