package explain

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// largeFleetSize is the number of pools above which --watch prints only grouped changes of state.
const largeFleetSize = 50

// changePrinter prints what changes in the pools from one poll to the next.
type changePrinter struct {
	out  io.Writer
	json bool
	// brief omits what only -o wide and JSON show: payloads, single Secrets and Cluster API states.
	brief      bool
	largeFleet bool
	// maxNames limits the pools that a grouped line names. 0 means all.
	maxNames int
	// previousPools has every pool of the previous poll. wasSelected marks those that the filters
	// selected.
	previousPools  []pool.Status
	wasSelected    map[pool.ID]bool
	polls, changes int
}

// update prints the changes since the previous poll, or every pool on the first poll. A change is
// printed if the filters select the pool before or after it.
func (cp *changePrinter) update(all []pool.Status, isSelected map[pool.ID]bool, now time.Time) error {
	if cp.polls == 0 {
		cp.largeFleet = !cp.json && len(isSelected) > largeFleetSize
	}
	var events []feed.Event
	for _, c := range pool.Diff(cp.previousPools, all) {
		id := c.Latest().ID
		if !isSelected[id] && !cp.wasSelected[id] {
			continue
		}
		if e := cp.eventFor(c); e.Message != "" {
			e.Time = now
			events = append(events, e)
		}
	}
	if cp.polls > 0 {
		cp.changes += len(events)
	}
	cp.previousPools, cp.wasSelected = all, isSelected
	cp.polls++
	return cp.printEvents(events)
}

// eventFor describes a change. The message is empty if there is nothing to print.
func (cp *changePrinter) eventFor(c pool.Change) feed.Event {
	if c.Now == nil {
		return feed.Event{Type: feed.Gone, Status: pool.Status{ID: c.Before.ID}, Message: "is gone"}
	}
	e := feed.Event{Type: feed.Changed, Status: *c.Now}
	switch {
	case cp.brief:
		e.Message = cp.healthLine(c)
	case c.Before == nil:
		e.Message = cp.describeNewPool(c.Now)
	default:
		e.Message = strings.Join(cp.detailedDifferences(c.Before, c.Now), "; ")
	}
	if c.Before == nil && cp.polls > 0 {
		e.Message = "is new: " + e.Message
	}
	return e
}

// healthLine returns the brief form of a change: the pool's health and what is new, or "" if nothing
// is.
func (cp *changePrinter) healthLine(c pool.Change) string {
	now := c.Now
	before := cmp.Or(c.Before, &pool.Status{})

	healthText := string(now.Health)
	if c.Before != nil && before.Health != now.Health {
		healthText = fmt.Sprintf("%s becomes %s", before.Health, now.Health)
	}
	if cp.largeFleet {
		if before.Health == now.Health {
			return ""
		}
		return healthText
	}

	if machines := feed.MachineCounts(*now); machines != "" && machines != feed.MachineCounts(*before) {
		healthText += " (" + machines + ")"
	}
	var details []string
	if now.WaitingFor != "" && now.WaitingFor != before.WaitingFor && !now.Failing() {
		details = append(details, "waiting for "+now.WaitingFor)
	}
	if now.Cause != nil && !pool.SameCause(before.Cause, now.Cause) {
		details = append(details, "cause: "+now.Cause.String())
	}
	if now.IsNodePool() && cp.stateName(now) != cp.stateName(before) {
		details = append(details, "secret state "+cp.stateName(now))
	}

	switch {
	case len(details) > 0:
		return healthText + ": " + strings.Join(details, "; ")
	case healthText == string(before.Health):
		return ""
	}
	return healthText
}

// stateName returns the pool's state, which for a NodePool is that of its ignition Secrets. JSON keeps
// the older names of those states, which programs depend on.
func (cp *changePrinter) stateName(p *pool.Status) string {
	if cp.json {
		return p.State
	}
	return cmp.Or(p.Rollout.SecretState, p.State)
}

// printEvents prints a line for each event or, in a large fleet, for each distinct message.
func (cp *changePrinter) printEvents(events []feed.Event) error {
	if cp.json {
		for _, e := range events {
			if err := feed.WriteJSON(cp.out, e); err != nil {
				return err
			}
		}
		return nil
	}
	poolsByMessage := map[string][]string{}
	for _, e := range events {
		poolsByMessage[e.Message] = append(poolsByMessage[e.Message], lineName(e.ID))
	}
	for _, e := range events {
		at, name, poolNames := e.Time.Format(time.RFC3339), lineName(e.ID), poolsByMessage[e.Message]
		switch {
		case !cp.largeFleet || len(poolNames) == 1:
			fmt.Fprint(cp.out, feed.WrapLine(cp.out, at+" "+report.Clean(name)+" "+report.Clean(e.Message)))
		case poolNames[0] == name: // Print a group once, at its first pool.
			line := fmt.Sprintf("%s %d pools: %s (%s)", at, len(poolNames), report.Clean(e.Message), report.Some(poolNames, cp.maxNames))
			fmt.Fprint(cp.out, feed.WrapLine(cp.out, line))
		}
	}
	return nil
}

func lineName(id pool.ID) string {
	if id.IsNodePool() {
		return id.Namespace + "/" + id.Name
	}
	return id.String()
}

func (cp *changePrinter) summary() string {
	healths := map[string]int{}
	for _, p := range cp.previousPools {
		if cp.wasSelected[p.ID] {
			healths[string(p.Health)]++
		}
	}
	parts := lists.Map(sortedNames(healths), func(s string) string { return fmt.Sprintf("%d %s", healths[s], s) })
	return fmt.Sprintf("%d polls, %d changes; pools at the end: %s", cp.polls, cp.changes, cmp.Or(strings.Join(parts, ", "), "none"))
}

func (cp *changePrinter) describeNewPool(p *pool.Status) string {
	text := string(p.Health) + ", " + cp.stateName(p)
	switch {
	case cp.largeFleet && p.Rollout.Blocked:
		return text + ", held back"
	case cp.largeFleet:
		return text
	case p.IsNodePool():
		text += ", payload " + cmp.Or(p.Rollout.Payload, "not known")
	}
	text += ", machines: " + p.Rollout.Machines
	if p.Cause != nil {
		text += "; cause: " + p.Cause.String()
	}
	return text
}

func (cp *changePrinter) detailedDifferences(old, p *pool.Status) []string {
	var out []string
	if p.Health != old.Health {
		out = append(out, fmt.Sprintf("%s becomes %s", old.Health, p.Health))
	}
	if !cp.largeFleet && p.Cause != nil && !pool.SameCause(old.Cause, p.Cause) {
		out = append(out, "cause: "+p.Cause.String())
	}
	if cp.stateName(p) != cp.stateName(old) {
		was, _, _ := strings.Cut(cp.stateName(old), " ") // Drop the state's note, which was printed before.
		out = append(out, was+" becomes "+cp.stateName(p))
	}
	switch {
	case !cp.largeFleet:
		return append(out, rolloutDifferences(old.Rollout, p.Rollout)...)
	case p.Rollout.Blocked && !old.Rollout.Blocked:
		return append(out, "is held back")
	case !p.Rollout.Blocked && old.Rollout.Blocked:
		return append(out, "is no longer held back")
	}
	return out
}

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

func sortedNames[T any](m map[string]T) []string { return slices.Sorted(maps.Keys(m)) }
