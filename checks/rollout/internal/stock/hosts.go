package stock

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// hostKind is a kind of object that represents a physical server.
type hostKind struct {
	model.GroupKind
	plural string
	// anyNamespace is false if a machine takes only hosts of its own namespace.
	anyNamespace bool
}

var hostKinds = []hostKind{
	{GroupKind: capacity.BareMetalHostKind, plural: "BareMetalHosts"},
	{GroupKind: capacity.HardwareKind, plural: "Hardware objects", anyNamespace: true},
	{GroupKind: capacity.HetznerHostKind, plural: "HetznerBareMetalHosts"},
}

// searchNamespace returns where a machine of the given namespace looks for hosts, or "" for everywhere.
func (k hostKind) searchNamespace(namespace string) string {
	if k.anyNamespace {
		return ""
	}
	return namespace
}

// hostStock counts the usable hosts of one kind, and how many of them the pools of machines need. Call
// addDemand for every pool first. usedBy then says what the others leave for one of them.
type hostStock struct {
	kind hostKind
	// byNamespace has an entry for each search namespace with a host, usable or not.
	byNamespace map[string]*namespaceHosts
	// unlistable is true if the hosts could not be listed in the cluster.
	unlistable bool
}

type namespaceHosts struct {
	usable     []*capacity.Host
	selections map[string]*hostSelection // by the text of the selector
}

// hostSelection is the hosts that a selector matches.
type hostSelection struct {
	hosts map[*capacity.Host]bool
	// machines is the total size of all pools with that selector.
	machines int
}

func newHostStock(change *compare.Change, kind hostKind) *hostStock {
	s := &hostStock{kind: kind, byNamespace: map[string]*namespaceHosts{}}
	for _, problem := range change.Base.Problems() {
		s.unlistable = s.unlistable || problem.Kind == kind.GroupKind
	}

	for _, o := range change.After.List(kind.GroupKind, "") {
		host, usable := capacity.ReadHost(o, change.Before.Find(kind.GroupKind, o.Namespace, o.Name))
		namespace := kind.searchNamespace(o.Namespace)
		if s.byNamespace[namespace] == nil {
			s.byNamespace[namespace] = &namespaceHosts{selections: map[string]*hostSelection{}}
		}
		if usable {
			s.byNamespace[namespace].usable = append(s.byNamespace[namespace].usable, &host)
		}
	}
	return s
}

// selectionOf returns the hosts that a machine can take. It is nil if the machine needs no host of this
// kind, or none is known in its namespace.
func (s *hostStock) selectionOf(p compare.Pool, spec *compare.MachineSpec) *hostSelection {
	candidates := s.byNamespace[s.kind.searchNamespace(p.Namespace)]
	claims, _ := provider.ClaimsOf(spec.Infrastructure.Kind)
	if candidates == nil || claims.HostKind != s.kind.Kind {
		return nil
	}
	if !spec.Infrastructure.Known() || spec.IncompleteClass {
		return nil
	}

	selector, valid := capacity.ReadSelector(s.kind.GroupKind, withOwnNames(p, spec, templateField(spec.Infrastructure, claims.HostSelector)))
	if !valid {
		return nil
	}

	text := selector.String()
	if candidates.selections[text] == nil {
		candidates.selections[text] = &hostSelection{hosts: map[*capacity.Host]bool{}}
		for _, host := range candidates.usable {
			if selector.Matches(host) {
				candidates.selections[text].hosts[host] = true
			}
		}
	}
	return candidates.selections[text]
}

// withOwnNames applies Pool.WithOwnNames to every string in v, because spec may have been generated for an
// equal pool with another name.
func withOwnNames(p compare.Pool, spec *compare.MachineSpec, v any) any {
	switch v := v.(type) {
	case string:
		return p.WithOwnNames(spec, v)
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = withOwnNames(p, spec, item)
		}
		return out
	case map[string]any:
		out := make(map[string]any, len(v))
		for key, field := range v {
			out[p.WithOwnNames(spec, key)] = withOwnNames(p, spec, field)
		}
		return out
	}
	return v
}

func (s *hostStock) addDemand(p compare.Pool) {
	if selected := s.selectionOf(p, p.After()); selected != nil {
		selected.machines += Size(p)
	}
}

// usedBy returns how many hosts a pool can use, and how many of them it and other pools take. Its old
// machines count as holding such hosts only if the new selector matches all that the old one did.
func (s *hostStock) usedBy(p compare.Pool) (_ Use, known bool) {
	selected := s.selectionOf(p, p.After())
	if selected == nil || s.unlistable {
		return Use{}, false
	}

	old := s.selectionOf(p, oldSpec(p))
	if old == nil {
		old = &hostSelection{}
	}
	if len(selected.hosts)+len(old.hosts) == 0 {
		return Use{}, false // the hosts of this pool are not in the input
	}

	use := Use{Name: s.kind.Kind, Description: "matching " + s.kind.plural, Total: len(selected.hosts), PerNewMachine: 1}
	if inside, outside := old.overlap(selected); inside > 0 && outside == 0 {
		use.PerOldMachine = 1
	}
	// The manifests show what other pools will need, and the hosts' status shows what they hold now.
	use.ByOthers = max(s.wantedByOthers(p, selected), heldByOthers(selected, old, oldSize(p)))
	return use, true
}

// overlap counts the hosts of s that are inside and outside other.
func (s *hostSelection) overlap(other *hostSelection) (inside, outside int) {
	for host := range s.hosts {
		if other.hosts[host] {
			inside++
		}
	}
	return inside, len(s.hosts) - inside
}

// wantedByOthers counts the selected hosts that other pools need even if they use all their other hosts
// first. If another pool has five machines, and its selector matches four of the selected hosts and three
// others, then it needs at least two of the selected ones.
func (s *hostStock) wantedByOthers(p compare.Pool, selected *hostSelection) int {
	sum := 0
	for _, other := range s.byNamespace[s.kind.searchNamespace(p.Namespace)].selections {
		machines := other.machines
		if other == selected {
			machines -= Size(p)
		}
		inside, outside := other.overlap(selected)
		sum += min(inside, max(0, machines-outside))
	}
	return sum
}

// heldByOthers counts the selected hosts that are in use, but not by the pool's own old machines.
func heldByOthers(selected, old *hostSelection, oldMachines int) int {
	inUse := 0
	mayBeOwn := 0
	for host := range selected.hosts {
		if !host.InUse {
			continue
		}
		inUse++
		if old.hosts[host] {
			mayBeOwn++
		}
	}
	return inUse - min(mayBeOwn, oldMachines)
}
