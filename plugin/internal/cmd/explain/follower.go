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

// manyWatched is the number of pools from which --watch follows states alone, not every
// machine and secret, and tells of pools that do the same in one line.
const manyWatched = 50

// follower prints what changes from one look to the next.
type follower struct {
	out  io.Writer
	json bool
	// brief leaves out what only -o wide and JSON tell: payloads, single Secrets, and the states
	// of Cluster API's pools, which repeat their health.
	brief bool
	// many tells that the first look found so many pools.
	many bool
	// limit is how many of the pools that do the same are named, 0 for all.
	limit int
	// last has every pool, and shown those that the filters select.
	last           []pool.Status
	shown          map[pool.ID]bool
	looks, changes int
}

// take compares a look with the one before; of the first one every pool is told. A change
// is told if the pool is shown before or after it.
func (f *follower) take(all []pool.Status, shown map[pool.ID]bool, now time.Time) error {
	if f.looks == 0 {
		f.many = !f.json && len(shown) > manyWatched
	}
	var events []feed.Event
	for _, c := range pool.Diff(f.last, all) {
		id := c.Latest().ID
		if !shown[id] && !f.shown[id] {
			continue
		}
		if e := f.event(c); e.Message != "" {
			e.Time = now
			events = append(events, e)
		}
	}
	if f.looks > 0 {
		f.changes += len(events)
	}
	f.last, f.shown = all, shown
	f.looks++
	return f.tell(events)
}

// event has no message if nothing that is followed has changed.
func (f *follower) event(c pool.Change) feed.Event {
	if c.Now == nil {
		return feed.Event{Type: feed.Gone, Status: pool.Status{ID: c.Before.ID}, Message: "is gone"}
	}
	e := feed.Event{Type: feed.Changed, Status: *c.Now}
	switch {
	case f.brief:
		e.Message = f.healthLine(c)
	case c.Before == nil:
		e.Message = f.describe(c.Now)
	default:
		e.Message = strings.Join(f.differences(c.Before, c.Now), "; ")
	}
	if c.Before == nil && f.looks > 0 {
		e.Message = "is new: " + e.Message
	}
	return e
}

// healthLine gives a pool's health, and of the rest only what is new. It is empty if nothing is.
func (f *follower) healthLine(c pool.Change) string {
	now := c.Now
	before := cmp.Or(c.Before, &pool.Status{})

	head := string(now.Health)
	if c.Before != nil && before.Health != now.Health {
		head = fmt.Sprintf("%s becomes %s", before.Health, now.Health)
	}
	if f.many {
		if before.Health == now.Health {
			return ""
		}
		return head
	}

	if machines := feed.Machines(*now); machines != "" && machines != feed.Machines(*before) {
		head += " (" + machines + ")"
	}
	var news []string
	if now.WaitingFor != "" && now.WaitingFor != before.WaitingFor && !now.Failing() {
		news = append(news, "waiting for "+now.WaitingFor)
	}
	if now.Cause != nil && !pool.SameCause(before.Cause, now.Cause) {
		news = append(news, "cause: "+now.Cause.String())
	}
	if now.IsNodePool() && f.state(now) != f.state(before) {
		news = append(news, "secret state "+f.state(now))
	}

	switch {
	case len(news) > 0:
		return head + ": " + strings.Join(news, "; ")
	case head == string(before.Health):
		return ""
	}
	return head
}

// state leaves programs the released name.
func (f *follower) state(p *pool.Status) string {
	if f.json {
		return p.State
	}
	return cmp.Or(p.Rollout.SecretState, p.State)
}

// tell writes a line for each pool, or for all that do the same.
func (f *follower) tell(events []feed.Event) error {
	if f.json {
		for _, e := range events {
			if err := feed.WriteJSON(f.out, e); err != nil {
				return err
			}
		}
		return nil
	}
	same := map[string][]string{}
	for _, e := range events {
		same[e.Message] = append(same[e.Message], lineName(e.ID))
	}
	for _, e := range events {
		at, name, names := e.Time.Format(time.RFC3339), lineName(e.ID), same[e.Message]
		switch {
		case !f.many || len(names) == 1:
			fmt.Fprint(f.out, feed.Line(f.out, at+" "+report.Clean(name)+" "+report.Clean(e.Message)))
		case names[0] == name:
			line := fmt.Sprintf("%s %d pools: %s (%s)", at, len(names), report.Clean(e.Message), report.Some(names, f.limit))
			fmt.Fprint(f.out, feed.Line(f.out, line))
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

// summary is the last line.
func (f *follower) summary() string {
	healths := map[string]int{}
	for _, p := range f.last {
		if f.shown[p.ID] {
			healths[string(p.Health)]++
		}
	}
	parts := lists.Map(sortedNames(healths), func(s string) string { return fmt.Sprintf("%d %s", healths[s], s) })
	return fmt.Sprintf("%d polls, %d changes; pools at the end: %s", f.looks, f.changes, cmp.Or(strings.Join(parts, ", "), "none"))
}

// describe is a pool in one line.
func (f *follower) describe(p *pool.Status) string {
	text := string(p.Health) + ", " + f.state(p)
	switch {
	case f.many && p.Rollout.Blocked:
		return text + ", held back"
	case f.many:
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

// differences says what changed.
func (f *follower) differences(old, p *pool.Status) []string {
	var out []string
	if p.Health != old.Health {
		out = append(out, fmt.Sprintf("%s becomes %s", old.Health, p.Health))
	}
	if !f.many && p.Cause != nil && !pool.SameCause(old.Cause, p.Cause) {
		out = append(out, "cause: "+p.Cause.String())
	}
	if f.state(p) != f.state(old) {
		was, _, _ := strings.Cut(f.state(old), " ") // its note has been told
		out = append(out, was+" becomes "+f.state(p))
	}
	switch {
	case !f.many:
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
		if _, there := now.Secrets[name]; !there {
			out = append(out, fmt.Sprintf("secret %s is gone", name))
		}
	}
	return out
}

func sortedNames[T any](m map[string]T) []string { return slices.Sorted(maps.Keys(m)) }
