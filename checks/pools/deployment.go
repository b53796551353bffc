package pools

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// readDeployment compares a MachineDeployment with its MachineSets.
func (p *Pool) readDeployment() {
	complete := p.fleet.Complete(machineSetKind, p.Namespace)
	if !complete && len(p.sets) == 0 {
		p.lackSets("the input has no MachineSets of this MachineDeployment, so its machines cannot be compared with its template")
		return
	}

	sets, err := match(p.Object, p.sets, p.now.NowFor(follow(p.Object, "spec.rollout.after").Time()))
	if err != nil {
		p.lackSets("the MachineSets cannot be compared: " + err.Error())
		return
	}

	p.history()
	if old := p.newestOld(sets); old != nil {
		p.explain(sets.Old[old.Name])
	}

	total := 0
	for _, set := range p.sets {
		total += p.sizeOf(set)
	}

	if have := deref(counter(p.Object, "replicas")); !complete && total < have {
		p.lackSets(fmt.Sprintf("the MachineDeployment reports %d machines, but the MachineSets in the input have %d", have, total))
		return
	}

	p.counted = true
	p.total = total
	p.count(sets)
	p.machinesOf(total)
	if sets.Current == "" {
		p.outdatedNewest = latest(p.sets)
	}
}

// sizeOf is how many machines a MachineSet has. Its counter can lag behind its Machines.
func (p *Pool) sizeOf(set *model.Object) int {
	return max(size(set), len(p.fleet.children(machineKind, set)))
}

func (p *Pool) lackSets(because string) {
	p.lack("pool-machinesets", because, "add the MachineSets of namespace "+p.Namespace+" to the input: kubectl get machinesets -n "+p.Namespace+" -o yaml")
}

func match(md *model.Object, sets []*model.Object, now time.Time) (engine.Sets, error) {
	wanted, err := data(md)
	if err != nil {
		return engine.Sets{}, err
	}

	list := make([]engine.Object, len(sets))
	for i, set := range sets {
		if list[i], err = data(set); err != nil {
			return engine.Sets{}, err
		}
	}
	return engine.MatchSets(wanted, list, now)
}

// data is an object without what the engine does not look at: reading that costs
// more than the comparison.
func data(o *model.Object) (engine.Object, error) {
	spec, err := poolspec.Plain(o.Get("spec"))
	if err != nil {
		return nil, err
	}

	out := engine.Object{"apiVersion": o.APIVersion, "kind": o.Kind}
	metadata := engine.Object{"name": o.Name, "namespace": o.Namespace}
	for _, field := range []string{"creationTimestamp", "annotations", "labels"} {
		value, err := poolspec.Plain(o.Get("metadata", field))
		if err != nil {
			return nil, err
		}
		if value != nil {
			metadata[field] = value
		}
	}

	out["metadata"] = metadata
	if spec != nil {
		out["spec"] = spec
	}
	return out, nil
}

// size is how many machines a MachineSet has: none while its controller has not
// counted them, and as many as it asks for in a manifest.
func size(set *model.Object) int {
	if n := counter(set, "replicas"); n != nil || !set.Rendered() {
		return deref(n)
	}
	n, _ := poolspec.SizeOf(set).Replicas.Int()
	return n
}

func (p *Pool) count(sets engine.Sets) {
	fresh := 0
	available := 0
	running := map[string]int{}
	known := true
	for _, set := range p.sets {
		n := p.sizeOf(set)
		machines := p.fleet.children(machineKind, set)
		if set.Name == sets.Current {
			p.need(set)
			fresh = n - min(n, howMany(machines, updating))
			p.need(machines...)
		}

		running[set.Get("spec", "template", "spec", "version").Text()] += n
		ready := availableOf(set, machines, n)
		known = known && ready != nil
		available += deref(ready)
	}

	old := p.total - fresh
	p.started = sets.Current != ""
	p.Rollout.UpToDate = &fresh
	p.Rollout.Old = &old
	if known {
		p.Rollout.Available = &available
	}
	p.Versions.Running = versions(running)
}

// newestOld is the newest MachineSet that has machines and not what is wanted.
func (p *Pool) newestOld(sets engine.Sets) *model.Object {
	return latest(lists.Filter(p.sets, func(set *model.Object) bool {
		_, old := sets.Old[set.Name]
		return old && p.sizeOf(set) > 0
	}))
}

// history lists the MachineSets, the oldest first.
func (p *Pool) history() {
	for _, set := range p.sets {
		p.History = append(p.History, Revision{
			Revision: revisionOf(set), At: set.Get("metadata", "creationTimestamp").Text(), Object: "MachineSet/" + set.Name,
			Version: set.Get("spec", "template", "spec", "version").Text(), Replicas: p.sizeOf(set),
		})
	}
	sortHistory(p.History)
}

// revisionOf is 0 when a MachineSet does not record it.
func revisionOf(set *model.Object) int {
	text, _ := set.Annotation(revisionAnnotation)
	revision, _ := strconv.Atoi(text)
	return revision
}

func sortHistory(list []Revision) {
	slices.SortFunc(list, func(a, b Revision) int {
		return cmp.Or(cmp.Compare(a.Revision, b.Revision), cmp.Compare(a.At, b.At), cmp.Compare(a.Object, b.Object))
	})
}

// machinesOf notes whether all machines were observed themselves.
func (p *Pool) machinesOf(total int) {
	p.seen = p.fleet.Complete(machineKind, p.Namespace) || len(p.machines) >= total
	p.leaving = howMany(p.machines, dying)
	p.updated = howMany(p.machines, updating)
}
