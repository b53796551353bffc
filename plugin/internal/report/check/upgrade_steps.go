package check

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Steps describes each step of the Cluster's upgrade plan in order, such as "control plane v1.33.1 -> v1.34.1".
func (s ClusterSummary) Steps() []string {
	if s.Change == nil {
		return nil
	}

	var texts []string
	controlPlaneVersion := s.Change.Present()
	for _, step := range s.Change.Steps() {
		texts = append(texts, stepText(step, controlPlaneVersion)+s.unknownRolloutCaveat(step))
		controlPlaneVersion = controlPlaneVersionAfter(step, controlPlaneVersion)
	}
	return texts
}

// unknownRolloutCaveat qualifies a step with pools of which it is unknown whether they roll. A MachinePool,
// for example, gets the version in any case, but its provider decides whether to replace the instances.
func (s ClusterSummary) unknownRolloutCaveat(step plan.Step) string {
	if step.Create || step.Target == plan.Delete {
		return ""
	}
	inStep := map[string][]string{"MachineDeployment": slices.Concat(step.MachineDeployments...), "MachinePool": slices.Concat(step.MachinePools...)}
	var names []string
	for _, r := range s.PoolsWithAnswer(rollout.Unknown) {
		if slices.Contains(inStep[r.Kind], r.Pool) {
			names = append(names, r.Pool)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return " (" + display.Clean(lists.JoinAtMost(names, maxListed)) + " may get the version without rolling)"
}

func controlPlaneVersionAfter(s plan.Step, before version.Version) version.Version {
	if to, err := version.ParseTolerant(s.To); err == nil && s.Target == plan.ControlPlane {
		return to
	}
	return before
}

// NumberedSteps returns Steps with the prefixes "1. ", "2. " and so on.
func (s ClusterSummary) NumberedSteps() []string {
	steps := s.Steps()
	for i := range steps {
		steps[i] = strconv.Itoa(i+1) + ". " + steps[i]
	}
	return steps
}

// stepText describes a step that begins with the control plane at the given version.
func stepText(s plan.Step, controlPlaneVersion version.Version) string {
	var text string
	switch {
	case s.Target != plan.ControlPlane:
		text = poolsText(s)
	case s.Create:
		text = "create the control plane at " + s.To
	case controlPlaneVersion.String() == s.To:
		text = "control plane finishes its upgrade to " + s.To
	default:
		text = "control plane " + controlPlaneVersion.String() + " -> " + s.To
	}
	if s.Parallel {
		text += ", at the same time as the previous step"
	}
	return display.Clean(text)
}

// poolsText describes a step for worker pools. MachineDeployments and MachinePools upgrade side by
// side, each in batches.
func poolsText(s plan.Step) string {
	var kindTexts []string
	for _, pools := range []struct {
		kind    string
		batches [][]string
	}{{"MachineDeployment", s.MachineDeployments}, {"MachinePool", s.MachinePools}} {
		if len(pools.batches) > 0 {
			kindTexts = append(kindTexts, batchesText(pools.kind, pools.batches))
		}
	}
	text := strings.Join(kindTexts, "; in parallel, ")
	switch {
	case s.Target == plan.Delete:
		return "delete " + text
	case s.Create:
		return "create at " + s.To + ": " + text
	}
	return "roll to " + s.To + ": " + text
}

// batchesText returns a text such as "MachineDeployments a + b, then c".
func batchesText(kind string, batches [][]string) string {
	total := 0
	var parts []string
	for i, batch := range batches {
		total += len(batch)
		if i < maxListed {
			parts = append(parts, batchText(batch))
		}
	}
	text := strings.Join(parts, ", then ")
	if len(batches) > maxListed {
		text += fmt.Sprintf(", and so on up to %s", batchText(batches[len(batches)-1]))
	}
	if total > 1 {
		kind += "s"
	}
	if total > maxListed {
		kind = strconv.Itoa(total) + " " + kind
	}
	return kind + " " + text
}

func batchText(names []string) string {
	if len(names) <= maxListed {
		return strings.Join(names, " + ")
	}
	return strings.Join(names[:maxListed], " + ") + fmt.Sprintf(" + %d more", len(names)-maxListed)
}

// Remarks names the pools that stay at their version, and says where the upgrade stalls.
func (s ClusterSummary) Remarks() []string {
	if s.Change.Refused {
		return nil
	}
	out := lists.Map(s.Change.Stays, s.stayText)
	if s.Change.Stalled != "" {
		out = append(out, "the upgrade then stops: "+display.Clean(s.Change.Stalled))
	}
	return out
}

// stayText describes a pool that keeps its version. For a pool with its own (pinned) version, headroom
// is how many more minor versions the control plane may advance.
func (s ClusterSummary) stayText(stay topology.Stay) string {
	caveat := ""
	if slices.ContainsFunc(s.PoolsWithAnswer(rollout.Unknown), func(r rollout.Rollout) bool { return r.Subject() == stay.Pool }) {
		caveat = ", but may roll for another reason"
	}
	switch {
	case stay.Uncertain && s.Change.DoubtsPins:
		return display.Clean(fmt.Sprintf("%s is pinned to %s, but may be upgraded too, because no release of Cluster API is known to honor pins", stay.Pool, stay.Version))
	case stay.Uncertain:
		return display.Clean(fmt.Sprintf("%s is pinned to %s, but may be upgraded too, because the feature gate for pins is off", stay.Pool, stay.Version))
	case stay.Version.IsZero():
		return display.Clean(fmt.Sprintf("%s stays at its current version (%s)%s", stay.Pool, stay.Why, caveat))
	}

	text := fmt.Sprintf("%s stays at %s (%s)%s", stay.Pool, stay.Version, stay.Why, caveat)
	if stay.Why != "pinned" {
		return display.Clean(text)
	}
	switch stay.Headroom {
	case 0:
		text += "; raise this pin before you upgrade the control plane to the next minor version"
	default:
		text += "; this pin lets the control plane advance " + display.Count(stay.Headroom, "more minor version")
	}
	return display.Clean(text)
}
