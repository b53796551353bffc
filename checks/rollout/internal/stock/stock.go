// Package stock counts the hosts and IP addresses that the pools of a change compete for. A stock
// is one limited supply of them. In case of doubt, it assumes that there is enough.
package stock

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// Use is what the new machines of one pool take from one stock.
type Use struct {
	// Name identifies the stock. Description names its items, as in "addresses of InClusterIPPool nodes".
	Name, Description string
	// Definition is the object that has the addresses, nil for hosts.
	Definition *model.Object
	// Total is the size of the stock, and ByOthers how much of it other pools take at least.
	Total, ByOthers int
	// PerNewMachine is what a new machine takes, and PerOldMachine is what an old one certainly holds.
	PerNewMachine, PerOldMachine int
}

// Stocks are the hosts and IP pools of a change, with what all pools take from them.
type Stocks struct {
	hosts     []*hostStock
	addresses *addressStock
}

// MayClaim reports whether the machines of a pool are of a kind that takes hosts or addresses.
func MayClaim(p compare.Pool) bool {
	_, described := provider.ClaimsOf(p.After().Infrastructure.Kind)
	return described
}

// Count adds up what the pools take that may compete with the given ones.
func Count(change *compare.Change, pools []compare.Pool) Stocks {
	s := Stocks{addresses: newAddressStock(change)}
	for _, kind := range hostKinds {
		s.hosts = append(s.hosts, newHostStock(change, kind))
	}

	// Finding the other pools can be as costly as the comparison, so it is done only where it matters.
	namespaces := map[string]bool{}
	for _, p := range pools {
		if len(s.UsedBy(p)) > 0 {
			namespaces[p.Namespace] = true
		}
	}

	if len(namespaces) == 0 {
		return s
	}

	// Cluster-scoped IP pools and Tinkerbell Hardware are shared across namespaces.
	sharedAcrossNamespaces := len(change.After.List(capacity.GlobalPoolKind, ""))+len(change.After.List(capacity.HardwareKind, "")) > 0
	competes := func(namespace string) bool { return sharedAcrossNamespaces || namespaces[namespace] }
	for _, p := range slices.AppendSeq(slices.Collect(change.AffectedPools()), change.OtherPools(competes)) {
		if competes(p.Namespace) && MayClaim(p) {
			for _, hosts := range s.hosts {
				hosts.addDemand(p)
			}
			s.addresses.addDemand(p)
		}
	}
	return s
}

// UsedBy lists the known stocks that a pool takes from.
func (s Stocks) UsedBy(p compare.Pool) []Use {
	uses := s.addresses.usedBy(p)
	for _, hosts := range s.hosts {
		if use, known := hosts.usedBy(p); known {
			uses = append(uses, use)
		}
	}
	return uses
}

// oldSpec returns the machine before the change, or the new one if the old template is missing.
func oldSpec(p compare.Pool) *compare.MachineSpec {
	if p.Before().Infrastructure.Known() && !p.Before().IncompleteClass {
		return p.Before()
	}
	return p.After()
}

// templateField reads a field below the spec of a machine template.
func templateField(template compare.Part, field string) any {
	return template.Field("spec", "template", "spec", field)
}
