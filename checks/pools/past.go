package pools

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// Past is what is left of the rollouts of a pool. Cluster API keeps no history: it
// is read from the objects that are still there.
type Past struct {
	// Rollouts are sorted, the oldest first.
	Rollouts []Event `json:"rollouts"`
	// Gaps say what is not recorded, one sentence each.
	Gaps []string `json:"gaps"`
}

// Event is one rollout. Times are RFC 3339, "" when not recorded.
type Event struct {
	At string `json:"at,omitempty"`
	// Until is when it ended.
	Until string `json:"until,omitempty"`
	// LastMachine is when the newest of its machines was made, also by scaling or
	// repair.
	LastMachine string `json:"lastMachine,omitempty"`
	// Running tells that it goes on.
	Running bool `json:"running,omitempty"`
	// Object was made by the rollout: a MachineSet, or the first Machine.
	Object string `json:"object"`
	// Machines is how many of its machines are still there.
	Machines int `json:"machines"`
	// Why lists what changed, as far as what was before is still there.
	Why []Cause `json:"why"`
}

// generation are machines that were made alike.
type generation struct {
	object   *model.Object
	revision int
	machines []*model.Object
	count    int
	// differ compares with the generation before.
	differ func(before generation) ([]engine.Difference, error)
}

// Past reads the rollouts of an explained pool.
func (p *Pool) Past() Past {
	var out Past
	switch {
	case p.Object.GroupKind() == MachineDeploymentKind:
		out = PastOf(p.Object, p.sets, p.machines)
	case len(p.machines) == 0:
		return Past{Rollouts: []Event{}, Gaps: []string{"the pool's rollouts, because the input has no Machines"}}
	default:
		out = pastOf(p.Object, p.batches())
	}

	if len(out.Rollouts) == 0 || p.old() == 0 {
		return out
	}

	last := &out.Rollouts[len(out.Rollouts)-1]
	if last.Until == "" && p.leadsTo(*last) {
		last.Running = true // releases without the condition
	}
	return out
}

// leadsTo reports whether what a rollout made is what the pool wants now.
func (p *Pool) leadsTo(e Event) bool {
	if p.Object.GroupKind() == MachineDeploymentKind {
		return p.started
	}
	return slices.ContainsFunc(p.machines, func(m *model.Object) bool { return p.needed[m] && e.Object == m.Kind+"/"+m.Name })
}

// PastOf reads the rollouts of a MachineDeployment from what it made.
func PastOf(owner *model.Object, sets, machines []*model.Object) Past {
	if len(sets) == 0 {
		return Past{Rollouts: []Event{}, Gaps: []string{"the pool's rollouts, because the input has no MachineSets"}}
	}

	var list []generation
	for _, set := range sets {
		g := generation{object: set, revision: revisionOf(set), count: size(set)}
		g.differ = func(before generation) ([]engine.Difference, error) {
			from, err := data(before.object)
			if err != nil {
				return nil, err
			}
			to, err := data(set)
			if err != nil {
				return nil, err
			}
			return engine.SetDifferences(from, to)
		}
		for _, m := range machines {
			if _, name := ownerOf(m); name == set.Name {
				g.machines = append(g.machines, m)
			}
		}
		list = append(list, g)
	}

	slices.SortStableFunc(list, func(a, b generation) int {
		return cmp.Or(cmp.Compare(a.revision, b.revision), made(a.object).Compare(made(b.object)))
	})
	return pastOf(owner, list)
}

// pastOf makes an event of each generation.
func pastOf(owner *model.Object, list []generation) Past {
	out := Past{Rollouts: []Event{}, Gaps: []string{}}
	for i, g := range list {
		e := Event{Object: g.object.Kind + "/" + g.object.Name, Machines: g.count, Why: []Cause{}, LastMachine: stamp(newest(g.machines))}
		began := made(g.object)
		if i == 0 {
			out.Gaps = append(out.Gaps, earlier(g)...)
		} else {
			last := list[i-1]
			if missing := g.revision - last.revision - 1; missing > 0 {
				out.Gaps = append(out.Gaps, fmt.Sprintf("%s between revision %d and %d: their MachineSets were deleted", plural.Count(missing, "rollout"), last.revision, g.revision))
			}
			if began.Before(made(last.object)) { // it was taken up again by going back
				out.Gaps = append(out.Gaps, fmt.Sprintf("when %s was reused: it was created at %s for an earlier revision", e.Object, stamp(began)))
				began = time.Time{}
			}
			if follows(g, last) {
				e.Why = causes(owner, last, g)
			} else {
				out.Gaps = append(out.Gaps, "whether "+e.Object+" or "+last.object.Kind+"/"+last.object.Name+" was created first")
			}
		}

		e.At = stamp(began)
		out.Rollouts = append(out.Rollouts, e)
	}

	if len(out.Rollouts) > 0 {
		out.Rollouts[len(out.Rollouts)-1].end(owner)
	}
	return out
}

// follows reports whether the order of two generations is recorded.
func follows(g, last generation) bool {
	return g.revision > last.revision || made(g.object).After(made(last.object))
}

// earlier says what is gone before the first generation. A MachineSet of revision 1
// was the first one.
func earlier(first generation) []string {
	switch {
	case first.revision == 0 && made(first.object).IsZero():
		return []string{"when the pool last rolled: the input has no timestamps or revisions"}
	case first.revision == 0:
		return []string{"rollouts before " + stamp(made(first.object)) + ", and the cause of the first one listed: the older machines were deleted"}
	case first.revision == 1:
		return nil
	}
	return []string{fmt.Sprintf("%s before revision %d, and the cause of that revision: Cluster API deletes old MachineSets", plural.Count(first.revision-1, "rollout"), first.revision)}
}

// causes compares two generations. Who edited the field counts where the edit lies
// between them.
func causes(owner *model.Object, last, g generation) []Cause {
	differences, err := g.differ(last)
	if err != nil {
		return []Cause{}
	}

	after := follow(owner, "spec.rollout.after").Time()
	scheduledBetween := after.After(made(last.object)) && !after.After(made(g.object))
	if len(differences) == 0 && scheduledBetween {
		differences = []engine.Difference{{Path: "spec.rollout.after", To: stamp(after)}}
	}

	out := []Cause{}
	for _, d := range differences {
		c := Cause{Cause: rollout.Cause{Path: d.Path, From: d.From, To: d.To}, By: editor(owner, d.Path)}
		if c.By != nil && !editedBetween(c.By, last, g) {
			c.By = nil
		}
		out = append(out, c)
	}
	return out
}

// editedBetween reports whether an edit can have led from one generation to the next.
func editedBetween(by *Editor, last, next generation) bool {
	at := parseTime(by.At)
	return !at.Before(made(last.object)) && !at.After(made(next.object).Add(time.Minute))
}

// end tells whether the newest rollout goes on, as the controller's condition has it.
func (e *Event) end(owner *model.Object) {
	c := conditions.Of(owner).Get("RollingOut")
	changedSinceStart := e.At != "" && c.Changed.After(parseTime(e.At))
	switch {
	case c.True():
		e.Running = true
	case c.False() && changedSinceStart:
		e.Until = stamp(c.Changed)
	}
}

// sameRollout is how far apart machines of one rollout are made at most, where
// nothing else tells rollouts apart.
const sameRollout = 24 * time.Hour

// batches groups the Machines of a control plane by what they were made from.
func (p *Pool) batches() []generation {
	machines := slices.Clone(p.machines)
	slices.SortStableFunc(machines, func(a, b *model.Object) int { return made(a).Compare(made(b)) })
	var out []generation
	for _, m := range machines {
		if n := len(out) - 1; n >= 0 && p.belongsToBatch(m, out[n]) {
			out[n].machines = append(out[n].machines, m)
			out[n].count++
			continue
		}
		out = append(out, generation{object: m, machines: []*model.Object{m}, count: 1, differ: func(before generation) ([]engine.Difference, error) {
			return p.originDifferences(before.object, m), nil
		}})
	}
	return out
}

// belongsToBatch reports whether a Machine was made from the same spec, in the same rollout.
func (p *Pool) belongsToBatch(m *model.Object, batch generation) bool {
	sameOrigin := len(p.originDifferences(batch.machines[0], m)) == 0
	return sameOrigin && made(m).Sub(newest(batch.machines)) < sameRollout
}

// originDifferences compares what two Machines of a control plane were made from.
func (p *Pool) originDifferences(from, to *model.Object) []engine.Difference {
	out := engine.Differences("spec.version", from.Get("spec", "version").Text(), to.Get("spec", "version").Text())
	old := p.clonedFrom(from)
	wanted := p.clonedFrom(to)
	if old != "" && wanted != "" {
		out = append(out, engine.Differences("spec.machineTemplate.spec.infrastructureRef.name", old, wanted)...)
	}
	return out
}

// clonedFrom is the template of a Machine's infrastructure, "" when not known.
func (p *Pool) clonedFrom(m *model.Object) string {
	infra := p.referenced(m.Get("spec", "infrastructureRef"))
	if infra == nil {
		return ""
	}
	name, _ := infra.Annotation("cluster.x-k8s.io/cloned-from-name")
	return name
}

func newest(machines []*model.Object) time.Time {
	if m := latest(machines); m != nil {
		return made(m)
	}
	return time.Time{}
}

// stamp writes a time, "" for the zero time.
func stamp(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(time.RFC3339)
}

// PastOfNodePool reads the rollouts of a NodePool from the MachineSets below its
// workload.
func PastOfNodePool(p *nodepool.Pool) Past {
	gap := ""
	switch {
	case p.UpgradeType != "Replace" || !p.Automated:
		gap = "the pool's rollouts: in-place upgrades and platforms without machines keep no history"
	case p.Workload == nil:
		gap = "the pool's rollouts, because the input has no " + p.WorkloadName()
	}

	if gap != "" {
		return Past{Rollouts: []Event{}, Gaps: []string{gap}}
	}

	sets := lists.Map(p.Revisions, func(r *nodepool.Workload) *model.Object { return r.Object })
	machines := lists.Map(p.Machines, func(m *nodepool.Machine) *model.Object { return m.Object })
	out := PastOf(p.Workload.Object, sets, machines)
	if n := len(out.Rollouts); n > 0 && p.Rollout.Active == nodepool.Yes {
		last := &out.Rollouts[n-1]
		last.Running = slices.ContainsFunc(p.Revisions, func(r *nodepool.Workload) bool {
			return r.Reference == p.Workload.Reference && last.Object == r.Object.Kind+"/"+r.Object.Name
		})
	}
	return out
}
