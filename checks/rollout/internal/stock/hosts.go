package stock

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// hostKind is a kind of object that stands for a server.
type hostKind struct {
	model.GroupKind
	plural string
	// anyNamespace is false if a machine takes only hosts of its own namespace.
	anyNamespace bool
}

var hostKinds = []hostKind{
	{GroupKind: capacity.HostKind, plural: "BareMetalHosts"},
	{GroupKind: capacity.HardwareKind, plural: "Hardware objects", anyNamespace: true},
}

// reach is the namespace under which a host or a pool is counted.
func (k hostKind) reach(namespace string) string {
	if k.anyNamespace {
		return ""
	}
	return namespace
}

// hostStock has the usable hosts of one kind, by their reach.
type hostStock struct {
	kind  hostKind
	hosts map[string][]*capacity.Host
	// selections are by reach, then by selector.
	selections map[string]map[string]*selection
	// refused is true if the cluster has hosts that could not be listed.
	refused bool
}

// selection is the hosts that a selector matches.
type selection struct {
	hosts map[*capacity.Host]bool
	// machines is how many all pools with that selector have.
	machines int
}

func newHostStock(change *compare.Change, kind hostKind) *hostStock {
	s := &hostStock{kind: kind, hosts: map[string][]*capacity.Host{}, selections: map[string]map[string]*selection{}}
	for _, problem := range change.Base.Problems() {
		s.refused = s.refused || problem.Kind == kind.GroupKind
	}

	for _, o := range change.After.List(kind.GroupKind, "") {
		host, usable := capacity.ReadHost(o, change.Before.Find(kind.GroupKind, o.Namespace, o.Name))
		reach := kind.reach(o.Namespace)
		if s.selections[reach] == nil {
			s.selections[reach] = map[string]*selection{}
		}
		if usable {
			s.hosts[reach] = append(s.hosts[reach], &host)
		}
	}
	return s
}

// selectionOf is nil if the machine takes no host of this kind, or if the change shows none in its reach.
func (s *hostStock) selectionOf(p compare.Pool, spec *compare.MachineSpec) *selection {
	reach := s.kind.reach(p.Namespace)
	known := s.selections[reach]
	claims, _ := provider.ClaimsOf(spec.Infrastructure.Kind)
	if known == nil || claims.HostKind != s.kind.Kind {
		return nil
	}
	if !spec.Infrastructure.Known() || spec.Partial {
		return nil
	}

	selector, valid := capacity.ReadSelector(s.kind.GroupKind, withOwnNames(p, spec, templateField(spec.Infrastructure, claims.HostSelector)))
	if !valid {
		return nil
	}

	text := selector.String()
	if known[text] == nil {
		known[text] = &selection{hosts: map[*capacity.Host]bool{}}
		for _, host := range s.hosts[reach] {
			if selector.Matches(host) {
				known[text].hosts[host] = true
			}
		}
	}
	return known[text]
}

// withOwnNames applies OwnName to every text in a value.
func withOwnNames(p compare.Pool, spec *compare.MachineSpec, v any) any {
	switch v := v.(type) {
	case string:
		return p.OwnName(spec, v)
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = withOwnNames(p, spec, item)
		}
		return out
	case map[string]any:
		out := make(map[string]any, len(v))
		for key, field := range v {
			out[p.OwnName(spec, key)] = withOwnNames(p, spec, field)
		}
		return out
	}
	return v
}

func (s *hostStock) add(p compare.Pool) {
	if selected := s.selectionOf(p, p.After()); selected != nil {
		selected.machines += Size(p)
	}
}

func (s *hostStock) usedBy(p compare.Pool) (_ Use, shown bool) {
	own := s.selectionOf(p, p.After())
	if own == nil || s.refused {
		return Use{}, false
	}

	old := s.selectionOf(p, oldSpec(p))
	if old == nil {
		old = &selection{}
	}
	if len(own.hosts)+len(old.hosts) == 0 {
		return Use{}, false // the hosts of this pool are elsewhere
	}

	use := Use{Name: s.kind.Kind, What: "matching " + s.kind.plural, Total: len(own.hosts), Each: 1}
	if inside, outside := old.split(own); inside > 0 && outside == 0 {
		use.HeldByOld = 1
	}
	use.ByOthers = max(s.wantedByOthers(p, own), heldByOthers(own, old, oldSize(p)))
	return use, true
}

// split counts the hosts of a selection that another one has, and those that it lacks.
func (s *selection) split(other *selection) (inside, outside int) {
	for host := range s.hosts {
		if other.hosts[host] {
			inside++
		}
	}
	return inside, len(s.hosts) - inside
}

// wantedByOthers counts the machines of other pools that have no host outside of a selection.
func (s *hostStock) wantedByOthers(p compare.Pool, own *selection) int {
	sum := 0
	for _, other := range s.selections[s.kind.reach(p.Namespace)] {
		machines := other.machines
		if other == own {
			machines -= Size(p)
		}
		inside, outside := other.split(own)
		sum += min(inside, max(0, machines-outside))
	}
	return sum
}

// heldByOthers counts the hosts in use that cannot be those of the pool's old machines.
func heldByOthers(own, old *selection, oldMachines int) int {
	inUse := 0
	mayBeOwn := 0
	for host := range own.hosts {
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
