package pools

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// compareMachineDeployment counts the outdated machines of a MachineDeployment from its MachineSets,
// and finds why they are outdated.
func (p *Pool) compareMachineDeployment() {
	complete := p.inputHasAll(model.MachineSetKind)
	if !complete && len(p.machineSets) == 0 {
		p.noteMissingMachineSets("the input has no MachineSets of this MachineDeployment, so its machines cannot be compared with its template")
		return
	}

	sets, err := matchMachineSets(p.Object, p.machineSets, p.timer.NowFor(fieldAt(p.Object, "spec.rollout.after").Time()))
	if err != nil {
		p.noteMissingMachineSets("the MachineSets cannot be compared: " + err.Error())
		return
	}

	p.addMachineSetHistory()
	if old := p.newestOutdatedSet(sets); old != nil {
		p.addCauses(sets.Old[old.Name]) // the fields in which it differs from the template
	}

	total := 0
	for _, set := range p.machineSets {
		total += p.machineCountOf(set)
	}

	if reported := ptr.Deref(statusCounter(p.Object, "replicas"), 0); !complete && total < reported {
		p.noteMissingMachineSets(fmt.Sprintf("the MachineDeployment reports %d machines, but the MachineSets in the input have %d", reported, total))
		return
	}

	p.comparison.countedAllOutdated = true
	p.comparison.totalMachines = total
	p.countMachines(sets)
	p.recordMachineStates(total)
	if sets.Current == "" {
		p.comparison.outdatedNewestObject = newestObject(p.machineSets)
	}
}

// machineCountOf is how many machines a MachineSet has. Its counter can lag behind its Machines.
func (p *Pool) machineCountOf(set *model.Object) int {
	return max(reportedReplicas(set), len(p.input.children(model.MachineKind, set)))
}

func (p *Pool) noteMissingMachineSets(because string) {
	p.noteMissingInput("pool-machinesets", because, "add the MachineSets of namespace "+p.Namespace+" to the input: "+
		shell.Command("kubectl get machinesets -n %s -o yaml", p.Namespace)+model.ContextFlag(p.Object))
}

// matchMachineSets uses Cluster API's own code to find the current MachineSet, and how the others
// differ.
func matchMachineSets(md *model.Object, sets []*model.Object, now time.Time) (engine.Sets, error) {
	wanted, err := comparisonData(md)
	if err != nil {
		return engine.Sets{}, err
	}

	list := make([]engine.Object, len(sets))
	for i, set := range sets {
		if list[i], err = comparisonData(set); err != nil {
			return engine.Sets{}, err
		}
	}
	return engine.MatchSets(wanted, list, now)
}

// comparisonData returns only the parts of an object that the comparison reads. Converting the rest
// would cost more than the comparison itself.
func comparisonData(o *model.Object) (engine.Object, error) {
	spec, err := poolspec.Decode(o.Get("spec"))
	if err != nil {
		return nil, err
	}

	out := engine.Object{"apiVersion": o.APIVersion, "kind": o.Kind}
	metadata := engine.Object{"name": o.Name, "namespace": o.Namespace}
	for _, field := range []string{"creationTimestamp", "annotations", "labels"} {
		value, err := poolspec.Decode(o.Get("metadata", field))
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

// reportedReplicas returns a MachineSet's status.replicas, or spec.replicas if it is a manifest.
func reportedReplicas(set *model.Object) int {
	if n := statusCounter(set, "replicas"); n != nil || !set.Rendered() {
		return ptr.Deref(n, 0)
	}
	n, _ := poolspec.SizeOf(set).Replicas.Int()
	return n
}

// countMachines records how many machines are up to date, outdated and available, and their versions.
func (p *Pool) countMachines(sets engine.Sets) {
	upToDate := 0
	available := 0
	running := map[string]int{}
	availabilityKnown := true
	for _, set := range p.machineSets {
		n := p.machineCountOf(set)
		machines := p.input.children(model.MachineKind, set)
		if set.Name == sets.Current {
			p.markUpToDate(set)
			upToDate = n - min(n, countWhere(machines, isUpdatingInPlace))
			p.markUpToDate(machines...)
		}

		running[set.Get("spec", "template", "spec", "version").Text()] += n
		ready := availableCount(set, machines, n)
		availabilityKnown = availabilityKnown && ready != nil
		available += ptr.Deref(ready, 0)
	}

	old := p.comparison.totalMachines - upToDate
	p.comparison.rolloutStarted = sets.Current != ""
	p.Rollout.UpToDate = &upToDate
	p.Rollout.Old = &old
	if availabilityKnown {
		p.Rollout.Available = &available
	}
	p.Versions.Running = sortedVersionCounts(correctedByKubelets(running, p.machines))
}

// newestOutdatedSet returns the newest outdated MachineSet that still has machines.
func (p *Pool) newestOutdatedSet(sets engine.Sets) *model.Object {
	return newestObject(lists.Filter(p.machineSets, func(set *model.Object) bool {
		_, old := sets.Old[set.Name]
		return old && p.machineCountOf(set) > 0
	}))
}

func (p *Pool) addMachineSetHistory() {
	for _, set := range p.machineSets {
		p.History = append(p.History, Revision{
			Revision: revisionOf(set), At: set.Get("metadata", "creationTimestamp").Text(), Object: "MachineSet/" + set.Name,
			Version: set.Get("spec", "template", "spec", "version").Text(), Replicas: p.machineCountOf(set),
		})
	}
	sortHistory(p.History)
}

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

// recordMachineStates records whether the input has all Machines, and how many are deleting or updating
// in place.
func (p *Pool) recordMachineStates(total int) {
	p.comparison.sawAllMachineObjects = p.inputHasAll(model.MachineKind) || len(p.machines) >= total
	p.comparison.deletingMachines = countWhere(p.machines, conditions.IsDeleting)
	p.comparison.updatingInPlace = countWhere(p.machines, isUpdatingInPlace)
}
