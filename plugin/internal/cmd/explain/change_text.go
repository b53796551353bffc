package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
)

// describe returns the text that `explain --watch` prints for a new or changed pool, or "" if the output
// format shows nothing that changed. For a large fleet it leaves out what is particular to one pool,
// such as counts and causes, so that many pools can share a line.
func (cp *changePrinter) describe(c pool.Change) string {
	switch {
	case cp.brief && !cp.largeFleet && !c.IsMilestone() && cp.screen.CanDraw(): // The live view shows the rest.
		return feed.FinishedMachines(c)
	case cp.brief:
		return cp.describeBriefly(c)
	case c.Before == nil:
		return cp.describeNewPool(c.Now)
	case cp.largeFleet:
		return strings.Join(cp.fleetDifferences(c.Before, c.Now), "; ")
	default:
		return strings.Join(cp.detailedDifferences(c), "; ")
	}
}

// describeBriefly returns the pool's health and what is new. Successive polls give, for example:
//
//	Healthy (2 available)
//	Healthy becomes Progressing (1 available): waiting for a Node
//	Progressing becomes Stuck: cause: Machine/web-0: no quota
//	Stuck (0 available)
func (cp *changePrinter) describeBriefly(c pool.Change) string {
	now := c.Now
	before := cmp.Or(c.Before, &pool.Status{})
	healthChanged := before.Health != now.Health

	text := string(now.Health)
	if c.Before != nil && healthChanged {
		text = fmt.Sprintf("%s becomes %s", before.Health, now.Health)
	}
	details := ""
	if !cp.largeFleet {
		details = cp.briefDetails(c)
	}
	if !healthChanged && details == "" {
		return ""
	}
	return text + details
}

// briefDetails returns the text that follows the health, or "" if none of it has changed.
func (cp *changePrinter) briefDetails(c pool.Change) string {
	before, now := cmp.Or(c.Before, &pool.Status{}), c.Now
	counts := ""
	if machines := feed.MachineCounts(*now); machines != "" && machines != feed.MachineCounts(*before) {
		counts = " (" + machines + ")"
	}
	var details []string
	if now.WaitingFor != "" && now.WaitingFor != before.WaitingFor && !now.Failing() {
		details = append(details, "waiting for "+now.WaitingFor)
	}
	details = append(details, newCauseOrTarget(c)...)
	if now.IsNodePool() && cp.stateName(now) != cp.stateName(before) {
		details = append(details, "secret state "+cp.stateName(now))
	}
	if len(details) == 0 {
		return counts
	}
	return counts + ": " + strings.Join(details, "; ")
}

func (cp *changePrinter) describeNewPool(p *pool.Status) string {
	text := string(p.Health) + ", " + cp.stateName(p)
	if cp.largeFleet {
		if p.Rollout.Blocked {
			text += ", held back"
		}
		return text
	}
	if p.IsNodePool() {
		text += ", payload " + cmp.Or(p.Rollout.Payload, "not known")
	}
	text += ", machines: " + p.Rollout.Machines
	if p.Cause != nil {
		text += "; cause: " + p.Cause.String()
	}
	return text
}

func (cp *changePrinter) fleetDifferences(before, now *pool.Status) []string {
	out := slices.Concat(healthDifference(before, now), cp.stateDifference(before, now))
	switch {
	case now.Rollout.Blocked && !before.Rollout.Blocked:
		return append(out, "is held back")
	case !now.Rollout.Blocked && before.Rollout.Blocked:
		return append(out, "is no longer held back")
	}
	return out
}

func (cp *changePrinter) detailedDifferences(c pool.Change) []string {
	before, now := c.Before, c.Now
	return slices.Concat(healthDifference(before, now), newCauseOrTarget(c), cp.stateDifference(before, now), rolloutDifferences(before.Rollout, now.Rollout))
}

func newCauseOrTarget(c pool.Change) []string {
	var out []string
	if c.HasNewCause() {
		out = append(out, "cause: "+c.Now.Cause.String())
	}
	if target := feed.NewTarget(c); target != "" {
		out = append(out, target)
	}
	if c.Before == nil || len(c.Before.RevertNotes) == 0 {
		out = append(out, c.Now.RevertNotes...)
	}
	return out
}

func healthDifference(before, now *pool.Status) []string {
	if now.Health == before.Health {
		return nil
	}
	return []string{fmt.Sprintf("%s becomes %s", before.Health, now.Health)}
}

func (cp *changePrinter) stateDifference(before, now *pool.Status) []string {
	if cp.stateName(now) == cp.stateName(before) {
		return nil
	}
	was, _, _ := strings.Cut(cp.stateName(before), " ") // A remark after the name was printed before.
	return []string{was + " becomes " + cp.stateName(now)}
}

// stateName returns the phase of the pool's rollout, such as Steady or Rolling. For a HyperShift NodePool
// it is the state of its ignition Secrets. JSON keeps the older names of those, which programs depend on.
func (cp *changePrinter) stateName(p *pool.Status) string {
	if cp.json {
		return p.State
	}
	return cmp.Or(p.Rollout.SecretState, p.State)
}

// rolloutDifferences compares the machines and, for a NodePool, the ignition payload and its Secrets.
func rolloutDifferences(old, now pool.Rollout) []string {
	var out []string
	if now.Payload != old.Payload {
		out = append(out, fmt.Sprintf("payload %s becomes %s", cmp.Or(old.Payload, "not known"), cmp.Or(now.Payload, "not known")))
	}
	if now.Machines != old.Machines {
		out = append(out, "machines: "+now.Machines)
	}
	for _, name := range sortedNames(now.Secrets) {
		was, known := old.Secrets[name]
		switch {
		case !known:
			out = append(out, fmt.Sprintf("secret %s: %s", name, now.Secrets[name]))
		case was != now.Secrets[name]:
			out = append(out, fmt.Sprintf("secret %s: %s becomes %s", name, was, now.Secrets[name]))
		}
	}
	for _, name := range sortedNames(old.Secrets) {
		if _, stillExists := now.Secrets[name]; !stillExists {
			out = append(out, fmt.Sprintf("secret %s is gone", name))
		}
	}
	return out
}
