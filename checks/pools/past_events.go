package pools

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// machineGroup is the machines of one rollout. object is their MachineSet or the first of them.
type machineGroup struct {
	object   *model.Object
	revision int // that of the MachineSet, or 0 if none is recorded
	machines []*model.Object
	count    int // may exceed len(machines), if the input lacks Machines
}

// compareFunc returns what changed between the objects of two consecutive machineGroups.
type compareFunc func(before, after *model.Object) ([]engine.Difference, error)

// pastFromGroups reconstructs the rollout history of owner, a pool. Each group, oldest first, becomes one
// Event. Past.Gaps tells the user what the remaining objects no longer show.
func pastFromGroups(owner *model.Object, groups []machineGroup, compare compareFunc) Past {
	out := Past{Rollouts: []Event{}, Gaps: []string{}}
	for i, g := range groups {
		var e Event
		var gaps []string
		if i == 0 {
			e, gaps = g.event(), gapsBefore(g)
		} else {
			e, gaps = eventAfter(owner, groups[i-1], g, compare)
		}
		out.Gaps = append(out.Gaps, gaps...)
		out.Rollouts = append(out.Rollouts, e)
	}

	if len(out.Rollouts) > 0 {
		out.Rollouts[len(out.Rollouts)-1].setEnd(owner)
	}
	return out
}

// event returns what the group alone shows about its rollout.
func (g machineGroup) event() Event {
	return Event{
		At:          formatTime(createdAt(g.object)),
		LastMachine: formatTime(newestCreationTime(g.machines)),
		Object:      g.object.Kind + "/" + g.object.Name,
		Machines:    g.count,
		Why:         []Cause{},
	}
}

// eventAfter returns the rollout from previous to g, and what is unknown about it.
func eventAfter(owner *model.Object, previous, g machineGroup, compare compareFunc) (e Event, gaps []string) {
	e = g.event()
	if missing := g.revision - previous.revision - 1; missing > 0 {
		gaps = append(gaps, fmt.Sprintf("%s between revision %d and %d: their MachineSets were deleted", plural.Count(missing, "rollout"), previous.revision, g.revision))
	}
	// A rollback gives an old MachineSet a new revision, so its creation does not date the rollout.
	if createdAt(g.object).Before(createdAt(previous.object)) {
		gaps = append(gaps, fmt.Sprintf("when %s was reused: it was created at %s for an earlier revision", e.Object, e.At))
		e.At = ""
	}
	if !isKnownToFollow(g, previous) {
		return e, append(gaps, "whether "+e.Object+" or "+previous.object.Kind+"/"+previous.object.Name+" was created first")
	}
	e.Why = rolloutCauses(owner, previous, g, compare)
	return e, gaps
}

func isKnownToFollow(g, previous machineGroup) bool {
	return g.revision > previous.revision || createdAt(g.object).After(createdAt(previous.object))
}

// gapsBefore describes the history that is lost before the oldest group.
func gapsBefore(first machineGroup) []string {
	switch {
	case first.revision == 0 && createdAt(first.object).IsZero():
		return []string{"when the pool last rolled: the input has no timestamps or revisions"}
	case first.revision == 0:
		return []string{"rollouts before " + formatTime(createdAt(first.object)) + ", and the cause of the first one listed: the older machines were deleted"}
	case first.revision == 1:
		return nil
	}
	return []string{fmt.Sprintf("%s before revision %d, and the cause of that revision: Cluster API deletes old MachineSets", plural.Count(first.revision-1, "rollout"), first.revision)}
}

// rolloutCauses returns the differences between two groups. It names a field's editor only if the edit
// was made between their creation.
func rolloutCauses(owner *model.Object, previous, g machineGroup, compare compareFunc) []Cause {
	differences, err := compare(previous.object, g.object)
	if err != nil {
		return []Cause{}
	}

	after := fieldAt(owner, "spec.rollout.after").Time()
	scheduledBetween := after.After(createdAt(previous.object)) && !after.After(createdAt(g.object))
	if len(differences) == 0 && scheduledBetween {
		differences = []engine.Difference{{Path: "spec.rollout.after", To: formatTime(after)}}
	}

	out := []Cause{}
	for _, d := range differences {
		c := Cause{Cause: rollout.Cause{Path: d.Path, From: d.From, To: d.To}, By: lastEditor(owner, d.Path)}
		if c.By != nil && !editedBetween(c.By, previous, g) {
			c.By = nil
		}
		out = append(out, c)
	}
	return out
}

// editedBetween reports whether an edit was made between the creation of two groups, with a minute of
// tolerance.
func editedBetween(by *Editor, previous, next machineGroup) bool {
	at := parseTime(by.At)
	return !at.Before(createdAt(previous.object)) && !at.After(createdAt(next.object).Add(time.Minute))
}

// setEnd sets Running or Until of the newest rollout from the owner's RollingOut condition.
func (e *Event) setEnd(owner *model.Object) {
	c := conditions.Of(owner).Get("RollingOut")
	changedSinceStart := e.At != "" && c.Changed.After(parseTime(e.At))
	switch {
	case c.True():
		e.Running = true
	case c.False() && changedSinceStart:
		e.Until = formatTime(c.Changed)
	}
}
