// Package since compares explained pools of two moments: which changed their state,
// what is asked for now that was not, and which machines and Secrets came and went.
//
// This package is kept for compatibility. New programs should use package plugin.
package since

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Moment is what an input says about pools at one time.
type Moment struct {
	Snapshot  *model.Snapshot
	NodePools []*nodepool.Pool
	Pools     []*pools.Pool
}

// Comparison is what happened between two moments.
type Comparison struct {
	// At is the newest time in the earlier input, RFC 3339: it was judged at that. "" when
	// there is none in it.
	At string `json:"at"`
	// Changes are in the order of reports.
	Changes []Change `json:"changes"`
	// Unchanged counts the pools in which nothing of this changed.
	Unchanged int `json:"unchanged"`
}

// What became of a pool.
const (
	Changed = "changed"
	New     = "new"
	Gone    = "gone"
)

// Change is what happened to one pool.
type Change struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Cluster   string `json:"cluster"`
	Change    string `json:"change"`
	State     Step   `json:"state"`
	// Fields are what is asked for otherwise now; Payload is the hash that nodes of a
	// NodePool get.
	Fields  []pools.Cause `json:"fields"`
	Payload *Step         `json:"payload,omitempty"`
	// Machines and Secrets came and went; nil where one of the inputs does not hold
	// all of them.
	Machines *Turnover `json:"machines,omitempty"`
	Secrets  *Turnover `json:"secrets,omitempty"`
}

// Step is a value before and now, "" where there was none.
type Step struct {
	From string `json:"from,omitempty"`
	To   string `json:"to,omitempty"`
}

// Turnover are names that are only on one side, sorted.
type Turnover struct {
	New  []string `json:"new"`
	Gone []string `json:"gone"`
}

// side is one pool at one moment.
type side struct {
	object                  *model.Object
	cluster, state, payload string
	machines, secrets       []string
	allMachines, allSecrets bool
	snapshot                *model.Snapshot
}

type key struct {
	model.GroupKind
	namespace, name string
}

func (m Moment) sides() map[key]side {
	out := map[key]side{}
	for _, p := range m.NodePools {
		s := side{
			object: p.Object, cluster: p.ClusterName, state: string(p.State), payload: p.EffectiveHash,
			allMachines: p.Has.Machines, allSecrets: p.Has.Secrets, snapshot: m.Snapshot,
		}
		for _, m := range p.Machines {
			s.machines = append(s.machines, m.Object.Name)
		}
		for _, secret := range p.Secrets {
			s.secrets = append(s.secrets, secret.Name)
		}
		out[key{p.Object.GroupKind(), p.Namespace, p.Name}] = s
	}
	for _, p := range m.Pools {
		s := side{object: p.Object, cluster: p.Cluster, state: string(p.State), snapshot: m.Snapshot}
		s.machines, s.allMachines = p.Machines()
		out[key{p.Object.GroupKind(), p.Namespace, p.Name}] = s
	}
	return out
}

// Compare tells what changed between two moments.
func Compare(before, now Moment) Comparison {
	out := Comparison{Changes: []Change{}}
	old, fresh := before.sides(), now.sides()
	for k, b := range fresh {
		a, both := old[k]
		c := compare(a, b)
		switch {
		case !both:
			c.Change = New
		case c.nothing():
			out.Unchanged++
			continue
		}
		out.Changes = append(out.Changes, c)
	}
	for k, a := range old {
		if _, both := fresh[k]; !both {
			out.Changes = append(out.Changes, Change{
				Kind: k.Kind, Namespace: k.namespace, Name: k.name, Cluster: a.cluster, Change: Gone, State: Step{From: a.state}, Fields: []pools.Cause{},
			})
		}
	}
	slices.SortFunc(out.Changes, func(a, b Change) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name))
	})
	return out
}

// compare makes the change of a pool that is there now; a has no object when it was
// not there before.
func compare(a, b side) Change {
	c := Change{
		Kind: b.object.Kind, Namespace: b.object.Namespace, Name: b.object.Name, Cluster: b.cluster,
		Change: Changed, State: Step{a.state, b.state}, Fields: []pools.Cause{},
	}
	if a.object == nil {
		return c
	}
	c.Fields = pools.Edits(a.object, b.object, a.snapshot, b.snapshot)
	if a.payload != b.payload {
		c.Payload = &Step{a.payload, b.payload}
	}
	if a.allMachines && b.allMachines {
		c.Machines = turnover(a.machines, b.machines)
	}
	if a.allSecrets && b.allSecrets {
		c.Secrets = turnover(a.secrets, b.secrets)
	}
	return c
}

// turnover lists what is on one side only.
func turnover(before, now []string) *Turnover {
	only := func(list, other []string) []string {
		out := slices.DeleteFunc(slices.Clone(list), func(name string) bool { return slices.Contains(other, name) })
		slices.Sort(out)
		return append([]string{}, out...)
	}
	return &Turnover{New: only(now, before), Gone: only(before, now)}
}

func (t *Turnover) nothing() bool { return t == nil || len(t.New)+len(t.Gone) == 0 }

func (c Change) nothing() bool {
	return c.State.From == c.State.To && len(c.Fields) == 0 && c.Payload == nil && c.Machines.nothing() && c.Secrets.nothing()
}

// Newest is the newest time that an input tells, which is when it was taken at the
// earliest; zero when it tells none.
func Newest(s *model.Snapshot) time.Time {
	var out time.Time
	see := func(v model.Value) {
		if t, err := time.Parse(time.RFC3339, v.Text()); err == nil && t.After(out) {
			out = t.UTC()
		}
	}
	for _, o := range s.All() {
		see(o.Get("metadata", "creationTimestamp"))
		for _, c := range o.Get("status", "conditions").Items() {
			see(c.Get("lastTransitionTime"))
		}
		for _, f := range o.Get("metadata", "managedFields").Items() {
			see(f.Get("time"))
		}
	}
	return out
}
