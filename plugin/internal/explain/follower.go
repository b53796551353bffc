package explain

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// manyWatched is the number of pools from which --watch follows states alone, not every
// machine and secret, and tells of pools that do the same in one line.
const manyWatched = 50

// follower remembers what was seen last.
type follower struct {
	out  io.Writer
	json bool
	// many tells that the first look found so many pools.
	many bool
	// limit is how many of the pools that do the same are named, 0 for all.
	limit          int
	last           map[string]pulse
	looks, changes int
	// news are those of the present look.
	news []news
}

// news is what is told of a pool.
type news struct {
	id, text string
	event    feed.Event
}

// take compares a look with the one before; of the first one every pool is told.
func (f *follower) take(doc *report.Explain, now time.Time, redact func(string) string) error {
	f.news = nil
	seen := map[string]pulse{}
	if f.looks == 0 {
		f.many = !f.json && len(doc.Pools)+len(doc.ClusterPools) > manyWatched
	}
	for _, p := range doc.Pools {
		f.see(seen, p.ID(), pulseOf(p, redact))
	}
	for _, p := range doc.ClusterPools {
		f.see(seen, p.Kind+" "+p.Namespace+"/"+p.Name, pulseOfCluster(p, redact))
	}
	for _, id := range sortedNames(f.last) {
		if _, there := seen[id]; !there {
			f.change(id, "is gone", feed.Event{Type: feed.Gone, Pool: feed.Pool{ID: f.last[id].pool.ID}})
		}
	}
	f.last = seen
	f.looks++
	return f.tell(now)
}

// see compares one pool with the look before.
func (f *follower) see(seen map[string]pulse, id string, p pulse) {
	if f.many {
		p = pulse{brief: true, state: p.state, held: p.held, pool: feed.Pool{Health: p.pool.Health}}
	}
	seen[id] = p
	old, known := f.last[id]
	event := feed.Event{Type: feed.Changed, Pool: p.pool}
	switch changes := p.since(old); {
	case !known && f.looks == 0:
		f.news = append(f.news, news{id, p.String(), event})
	case !known:
		f.change(id, "is new: "+p.String(), event)
	case len(changes) > 0:
		f.change(id, strings.Join(changes, "; "), event)
	}
}

func (f *follower) change(id, text string, event feed.Event) {
	f.changes++
	f.news = append(f.news, news{id, text, event})
}

// tell writes a line for each pool, or for all that do the same.
func (f *follower) tell(now time.Time) error {
	if f.json {
		return f.tellJSON(now)
	}
	at, same := now.Format(time.RFC3339), map[string][]string{}
	for _, n := range f.news {
		same[n.text] = append(same[n.text], n.id)
	}
	for _, n := range f.news {
		ids := same[n.text]
		switch {
		case !f.many || len(ids) == 1:
			fmt.Fprintf(f.out, "%s %s %s\n", at, report.Clean(n.id), report.Clean(n.text))
		case ids[0] == n.id:
			fmt.Fprintf(f.out, "%s %d pools: %s (%s)\n", at, len(ids), report.Clean(n.text), report.Some(ids, f.limit))
		}
	}
	return nil
}

func (f *follower) tellJSON(now time.Time) error {
	for _, n := range f.news {
		n.event.Time, n.event.Message = now, n.text
		if err := feed.WriteJSON(f.out, n.event); err != nil {
			return err
		}
	}
	return nil
}

// summary is the last line.
func (f *follower) summary() string {
	states := map[string]int{}
	for _, p := range f.last {
		states[string(p.pool.Health)]++
	}
	parts := lists.Map(sortedNames(states), func(s string) string { return fmt.Sprintf("%d %s", states[s], s) })
	return fmt.Sprintf("%d polls, %d changes; pools at the end: %s", f.looks, f.changes, cmp.Or(strings.Join(parts, ", "), "none"))
}

// pulse is what --watch compares of a pool.
type pulse struct {
	// plain pools have no payload; of brief ones only health, state and held are known.
	plain, brief bool
	state        nodepool.State
	// held tells that something keeps the machines back.
	held     bool
	hash     string
	verdicts map[string]string
	rollout  string
	pool     feed.Pool
}

func pulseOf(p *nodepool.Pool, redact func(string) string) pulse {
	out := pulse{state: p.State, hash: p.EffectiveHash, verdicts: map[string]string{}, rollout: progressOf(p.Rollout), held: len(p.Rollout.BlockedBy) > 0}
	out.pool = feed.NewPool(p.Object, p.ClusterName, string(p.State), p.Health().Assessment, redact)
	for _, v := range p.Verdicts {
		out.verdicts[v.Name] = string(v.Fate)
	}
	return out
}

func pulseOfCluster(p *pools.Pool, redact func(string) string) pulse {
	out := pulse{plain: true, state: nodepool.State(p.State), verdicts: map[string]string{}, held: len(p.BlockedBy) > 0}
	out.rollout = fmt.Sprintf("%s up to date, %s old, %s available of %s", counted(p.Rollout.UpToDate), counted(p.Rollout.Old), counted(p.Rollout.Available), counted(p.Rollout.Desired))
	out.pool = feed.NewPool(p.Object, p.Cluster, string(p.State), p.Health().Assessment, redact)
	for _, b := range p.BlockedBy {
		out.rollout += "; blocked by " + b.Reason + " of " + b.Object
	}
	return out
}

func counted(n *int) string {
	if n == nil {
		return "?"
	}
	return fmt.Sprint(*n)
}

func progressOf(r nodepool.Rollout) string {
	return fmt.Sprintf("%s updated, %s available, %s in total of %s", counted(r.Updated), counted(r.Available), counted(r.Total), counted(r.Desired))
}

// String is the whole pulse in one line.
func (p pulse) String() string {
	text := string(p.pool.Health) + ", " + p.details()
	if p.pool.Cause.Object != "" {
		text += "; cause: " + p.pool.Cause.String()
	}
	return text
}

func (p pulse) details() string {
	switch {
	case p.brief && p.held:
		return string(p.state) + ", held back"
	case p.brief:
		return string(p.state)
	case p.plain:
		return fmt.Sprintf("%s, machines: %s", p.state, p.rollout)
	}
	return fmt.Sprintf("%s, payload %s, machines: %s", p.state, cmp.Or(p.hash, "not known"), p.rollout)
}

// since says what changed.
func (p pulse) since(old pulse) []string {
	var out []string
	if p.pool.Health != old.pool.Health {
		out = append(out, fmt.Sprintf("%s becomes %s", old.pool.Health, p.pool.Health))
	}
	// A message can change at every poll, for example with a duration in it.
	now, was := p.pool.Cause, old.pool.Cause
	if now.Object != "" && (now.Object != was.Object || now.Reason != was.Reason) {
		out = append(out, "cause: "+now.String())
	}
	if p.state != old.state {
		out = append(out, fmt.Sprintf("%s becomes %s", old.state, p.state))
	}
	if p.brief && p.held != old.held {
		out = append(out, map[bool]string{true: "is held back", false: "is no longer held back"}[p.held])
	}
	if p.hash != old.hash {
		out = append(out, fmt.Sprintf("payload %s becomes %s", cmp.Or(old.hash, "not known"), cmp.Or(p.hash, "not known")))
	}
	if p.rollout != old.rollout {
		out = append(out, "machines: "+p.rollout)
	}
	for _, name := range sortedNames(p.verdicts) {
		was, known := old.verdicts[name]
		switch {
		case !known:
			out = append(out, fmt.Sprintf("secret %s: %s", name, p.verdicts[name]))
		case was != p.verdicts[name]:
			out = append(out, fmt.Sprintf("secret %s: %s becomes %s", name, was, p.verdicts[name]))
		}
	}
	for _, name := range sortedNames(old.verdicts) {
		if _, there := p.verdicts[name]; !there {
			out = append(out, fmt.Sprintf("secret %s is gone", name))
		}
	}
	return out
}

func sortedNames[T any](m map[string]T) []string { return slices.Sorted(maps.Keys(m)) }
