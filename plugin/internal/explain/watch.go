package explain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/signal"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// watchOptions are the flags of explain --watch.
type watchOptions struct {
	watch    bool
	interval time.Duration
}

func (o *watchOptions) addFlags(fs *pflag.FlagSet) {
	fs.BoolVarP(&o.watch, "watch", "w", false, "keep running, and print a line whenever a pool changes")
	fs.DurationVar(&o.interval, "interval", 10*time.Second, "polling interval of --watch")
}

func (o *watchOptions) validate(e *Options) error {
	switch {
	case !o.watch:
		return nil
	case !e.live():
		return errors.New("--watch cannot be used with --filename, --kustomize or --demo")
	case o.interval < time.Second:
		return fmt.Errorf("--interval %s: give a second or more", o.interval)
	case e.Format != "table" && e.Format != "wide" || len(e.Reports) > 0:
		return errors.New("--watch cannot be used with --output or --report")
	case e.Now != "":
		return errors.New("--watch cannot be used with --now")
	case e.WriteBaseline != "":
		return errors.New("--watch cannot be used with --write-baseline")
	}
	return nil
}

// rest is how many times as long as a look takes the next one waits: a fleet that takes
// long to read is read less often.
const rest = 4

// follow looks again and again until it is interrupted, which is its regular
// end. A look that fails is told and skipped, the first one excepted.
func (o *Options) follow(ctx context.Context) error {
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt)
	defer stop()
	begun := time.Now()
	v, err := o.first(ctx)
	if err != nil {
		return err
	}
	o.progress = nil // the lines are progress enough
	f := &follower{out: o.InputOptions.Out, limit: o.Limit, last: map[string]pulse{}}
	if err := f.take(v, o.Clock); err != nil {
		return err
	}
	for {
		select {
		case <-ctx.Done():
			fmt.Fprintln(o.InputOptions.ErrOut, f.summary())
			return nil
		case now := <-time.After(max(o.interval, rest*time.Since(begun))):
			begun = now
			o.Clock = now.UTC()
			o.params.Now = o.Clock
			v, err := o.Look(ctx, o.InputOptions.Config)
			if err == nil {
				err = f.take(v, o.Clock)
			}
			if err != nil && ctx.Err() == nil {
				fmt.Fprintf(o.InputOptions.ErrOut, "%s error: %s\n", o.Clock.Format(time.RFC3339), cli.EscapeLines(err.Error()))
			}
		}
	}
}

// manyWatched is the number of pools from which --watch follows states alone, not every
// machine and secret, and tells of pools that do the same in one line.
const manyWatched = 50

// follower remembers what was seen last.
type follower struct {
	out io.Writer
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
type news struct{ id, text string }

// take compares a look with the one before; of the first one every pool is told.
func (f *follower) take(v *view, now time.Time) error {
	doc, err := v.Settled()
	if err != nil {
		return err
	}
	f.news = nil
	seen := map[string]pulse{}
	if f.looks == 0 {
		f.many = len(doc.Pools)+len(doc.ClusterPools) > manyWatched
	}
	for _, p := range doc.Pools {
		f.see(seen, p.ID(), pulseOf(p))
	}
	for _, p := range doc.ClusterPools {
		f.see(seen, p.Kind+" "+p.Namespace+"/"+p.Name, pulseOfCluster(p))
	}
	for _, id := range sortedNames(f.last) {
		if _, there := seen[id]; !there {
			f.change(id, "is gone")
		}
	}
	f.last = seen
	f.looks++
	f.tell(now)
	return nil
}

// see compares one pool with the look before.
func (f *follower) see(seen map[string]pulse, id string, p pulse) {
	if f.many {
		p = pulse{brief: true, state: p.state, held: p.held}
	}
	seen[id] = p
	old, known := f.last[id]
	switch changes := p.since(old); {
	case !known && f.looks == 0:
		f.news = append(f.news, news{id, p.String()})
	case !known:
		f.change(id, "is new: "+p.String())
	case len(changes) > 0:
		f.change(id, strings.Join(changes, "; "))
	}
}

func (f *follower) change(id, text string) {
	f.changes++
	f.news = append(f.news, news{id, text})
}

// tell writes a line for each pool, or for all that do the same.
func (f *follower) tell(now time.Time) {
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
}

// summary is the last line.
func (f *follower) summary() string {
	states := map[string]int{}
	for _, p := range f.last {
		states[string(p.state)]++
	}
	parts := lists.Map(sortedNames(states), func(s string) string { return fmt.Sprintf("%d %s", states[s], s) })
	return fmt.Sprintf("%d polls, %d changes; pools at the end: %s", f.looks, f.changes, cmp.Or(strings.Join(parts, ", "), "none"))
}

// pulse is what --watch compares of a pool.
type pulse struct {
	// plain pools have no payload; of brief ones only state and held are known.
	plain, brief bool
	state        nodepool.State
	// held tells that something keeps the machines back.
	held     bool
	hash     string
	verdicts map[string]string
	rollout  string
}

func pulseOf(p *nodepool.Pool) pulse {
	out := pulse{state: p.State, hash: p.EffectiveHash, verdicts: map[string]string{}, rollout: progressOf(p.Rollout), held: len(p.Rollout.BlockedBy) > 0}
	for _, v := range p.Verdicts {
		out.verdicts[v.Name] = string(v.Fate)
	}
	return out
}

func pulseOfCluster(p *pools.Pool) pulse {
	out := pulse{plain: true, state: nodepool.State(p.State), verdicts: map[string]string{}, held: len(p.BlockedBy) > 0}
	out.rollout = fmt.Sprintf("%s up to date, %s old, %s available of %s", counted(p.Rollout.UpToDate), counted(p.Rollout.Old), counted(p.Rollout.Available), counted(p.Rollout.Desired))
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
