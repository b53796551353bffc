// Package since compares explained pools at two moments: which changed their state, which fields were
// edited, and which machines and Secrets were created or deleted.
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
	// At is the newest timestamp in the earlier input, at which that input was evaluated. It is RFC
	// 3339, or empty.
	At string `json:"at"`
	// Changes are in the order of reports.
	Changes []Change `json:"changes"`
	// Unchanged counts the pools without a Change.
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
	// Fields are the edits of the spec. Payload is the hash of a NodePool's ignition payload, if it
	// changed.
	Fields  []pools.Cause `json:"fields"`
	Payload *Step         `json:"payload,omitempty"`
	// Machines and Secrets are nil unless both inputs have all of them.
	Machines *Turnover `json:"machines,omitempty"`
	Secrets  *Turnover `json:"secrets,omitempty"`
}

// Step is a value before and now, "" where there was none.
type Step struct {
	From string `json:"from,omitempty"`
	To   string `json:"to,omitempty"`
}

// Turnover has the sorted names of the objects that were created and deleted.
type Turnover struct {
	New  []string `json:"new"`
	Gone []string `json:"gone"`
}

// poolState is one pool at one moment.
type poolState struct {
	object                  *model.Object
	cluster, state, payload string
	machines, secrets       []string
	allMachines, allSecrets bool
	snapshot                *model.Snapshot
}

type poolKey struct {
	model.GroupKind
	namespace, name string
}

func (m Moment) poolStates() map[poolKey]poolState {
	out := map[poolKey]poolState{}
	for _, p := range m.NodePools {
		s := poolState{
			object: p.Object, cluster: p.ClusterName, state: string(p.State), payload: p.EffectiveHash,
			allMachines: p.Has.Machines, allSecrets: p.Has.Secrets, snapshot: m.Snapshot,
		}
		for _, machine := range p.Machines {
			s.machines = append(s.machines, machine.Object.Name)
		}
		for _, secret := range p.Secrets {
			s.secrets = append(s.secrets, secret.Name)
		}
		out[poolKey{p.Object.GroupKind(), p.Namespace, p.Name}] = s
	}

	for _, p := range m.Pools {
		s := poolState{object: p.Object, cluster: p.Cluster, state: string(p.State), snapshot: m.Snapshot}
		s.machines, s.allMachines = p.Machines()
		out[poolKey{p.Object.GroupKind(), p.Namespace, p.Name}] = s
	}
	return out
}

// Compare tells what changed between two moments.
func Compare(before, now Moment) Comparison {
	out := Comparison{Changes: []Change{}}
	oldStates := before.poolStates()
	newStates := now.poolStates()
	for k, newState := range newStates {
		oldState, existed := oldStates[k]
		c := comparePool(oldState, newState)
		switch {
		case !existed:
			c.Change = New
		case c.isEmpty():
			out.Unchanged++
			continue
		}
		out.Changes = append(out.Changes, c)
	}

	for k, oldState := range oldStates {
		if _, exists := newStates[k]; !exists {
			out.Changes = append(out.Changes, Change{
				Kind: k.Kind, Namespace: k.namespace, Name: k.name, Cluster: oldState.cluster, Change: Gone, State: Step{From: oldState.state}, Fields: []pools.Cause{},
			})
		}
	}

	slices.SortFunc(out.Changes, func(a, b Change) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name))
	})
	return out
}

// comparePool returns the change of a pool that exists now. before is zero for a new pool.
func comparePool(before, after poolState) Change {
	c := Change{
		Kind: after.object.Kind, Namespace: after.object.Namespace, Name: after.object.Name, Cluster: after.cluster,
		Change: Changed, State: Step{before.state, after.state}, Fields: []pools.Cause{},
	}
	if before.object == nil {
		return c
	}
	c.Fields = pools.Edits(before.object, after.object, before.snapshot, after.snapshot)
	if before.payload != after.payload {
		c.Payload = &Step{before.payload, after.payload}
	}
	if before.allMachines && after.allMachines {
		c.Machines = turnover(before.machines, after.machines)
	}
	if before.allSecrets && after.allSecrets {
		c.Secrets = turnover(before.secrets, after.secrets)
	}
	return c
}

func turnover(before, now []string) *Turnover {
	subtract := func(list, other []string) []string {
		out := slices.DeleteFunc(slices.Clone(list), func(name string) bool { return slices.Contains(other, name) })
		slices.Sort(out)
		return append([]string{}, out...)
	}
	return &Turnover{New: subtract(now, before), Gone: subtract(before, now)}
}

func (t *Turnover) isEmpty() bool { return t == nil || len(t.New)+len(t.Gone) == 0 }

func (c Change) isEmpty() bool {
	return c.State.From == c.State.To && len(c.Fields) == 0 && c.Payload == nil && c.Machines.isEmpty() && c.Secrets.isEmpty()
}

// Newest returns the newest timestamp in a snapshot, which is the earliest time at which it can have
// been taken, or zero.
func Newest(s *model.Snapshot) time.Time {
	var out time.Time
	consider := func(v model.Value) {
		if t, err := time.Parse(time.RFC3339, v.Text()); err == nil && t.After(out) {
			out = t.UTC()
		}
	}
	for _, o := range s.All() {
		consider(o.Get("metadata", "creationTimestamp"))
		for _, c := range o.Get("status", "conditions").Items() {
			consider(c.Get("lastTransitionTime"))
		}
		for _, f := range o.Get("metadata", "managedFields").Items() {
			consider(f.Get("time"))
		}
	}
	return out
}
