package explain

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
)

// changePrinter prints what changes in the pools from one poll of `explain --watch` to the next:
//
//	2026-09-20T10:00:00Z MachineDeployment shop/web Healthy (2 available)
type changePrinter struct {
	out    io.Writer
	screen *feed.Screen
	json   bool
	// brief is true for the default output, and false for -o wide and -o json.
	brief bool
	// largeFleet is decided at the first poll. Pools with the same message then share a line.
	largeFleet bool
	// maxNames limits the pools that a shared line names. 0 means all.
	maxNames int
	// previousPools has every pool of the previous poll. wasSelected marks those that the filters
	// selected.
	previousPools  []pool.Status
	wasSelected    map[pool.ID]bool
	obstacles      feed.ObstacleLog
	polls, changes int
}

// update prints the changes since the previous poll, or every pool on the first poll. A change is
// printed if the filters select the pool before or after it.
func (cp *changePrinter) update(all []pool.Status, isSelected map[pool.ID]bool, now time.Time) error {
	if cp.polls == 0 {
		cp.largeFleet = !cp.json && len(isSelected) > feed.LargeFleetSize
		cp.obstacles.Brief = cp.largeFleet
	}
	var events []feed.Event
	for _, c := range pool.Diff(cp.previousPools, all) {
		id := c.Latest().ID
		if !isSelected[id] && !cp.wasSelected[id] {
			continue
		}
		if e := cp.eventFor(c); e.Message != "" {
			events = append(events, e)
		}
	}
	cp.previousPools, cp.wasSelected = all, isSelected
	if cp.brief { // The other formats list the blockers with the machines.
		events = append(events, cp.obstacles.Record(cp.selectedPools())...)
	}
	for i := range events {
		events[i].Time = now
	}
	if cp.polls > 0 {
		cp.changes += len(events)
	}
	cp.polls++
	return cp.printEvents(events)
}

// selectedPools returns the pools of the latest update that the filters select.
func (cp *changePrinter) selectedPools() []*pool.Status {
	selected := make([]*pool.Status, 0, len(cp.wasSelected))
	for i := range cp.previousPools {
		if p := &cp.previousPools[i]; cp.wasSelected[p.ID] {
			selected = append(selected, p)
		}
	}
	return selected
}

// eventFor describes a change. The message is empty if there is nothing to print.
func (cp *changePrinter) eventFor(c pool.Change) feed.Event {
	if c.Now == nil {
		return feed.Event{Type: feed.Gone, Status: pool.Status{ID: c.Before.ID}, Message: "is gone"}
	}
	e := feed.Event{Type: feed.Changed, Status: *c.Now, Message: cp.describe(c)}
	if c.Before == nil && cp.polls > 0 {
		e.Message = "is new: " + e.Message
	}
	return e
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
			cp.screen.PrintLine(cp.out, at+" "+display.Clean(name)+" "+display.Clean(e.Message))
		case poolNames[0] == name: // Print a group once, at its first pool.
			line := fmt.Sprintf("%s %d pools: %s (%s)", at, len(poolNames), display.Clean(e.Message), display.Some(poolNames, cp.maxNames))
			cp.screen.PrintLine(cp.out, line)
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
	for _, p := range cp.selectedPools() {
		healths[string(p.Health)]++
	}
	parts := lists.Map(sortedNames(healths), func(s string) string { return fmt.Sprintf("%d %s", healths[s], s) })
	return fmt.Sprintf("%d polls, %d changes; pools at the end: %s", cp.polls, cp.changes, cmp.Or(strings.Join(parts, ", "), "none"))
}

func sortedNames[T any](m map[string]T) []string { return slices.Sorted(maps.Keys(m)) }
