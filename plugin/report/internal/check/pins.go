package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// restingOnPins names the pools that get a pin, or that a pin keeps from an upgrade, upgrades by
// itself, or gets refused. No release of Cluster API is known to act on pins.
func (d *Check) restingOnPins() []string {
	var out []string
	refusals := d.pinRefusals()
	for _, c := range d.Clusters {
		if c.Refused {
			out = append(out, refusedPins(c.Change, refusals[*c.New.Ref()])...)
			continue
		}

		pools := firstPins(c.Change)
		if c.Headroom != nil {
			for _, stay := range c.Stays {
				if stay.Why == "pinned" {
					_, name, _ := strings.Cut(stay.Pool, "/")
					pools = append(pools, name)
				}
			}
			pools = append(pools, raisedPins(c.Change)...)
		}
		out = append(out, lists.Distinct(pools)...)
	}
	return out
}

func hasPin(e *topology.Entry) bool { return e != nil && e.Get("version").Exists() }

// firstPins names the pools that the change gives a pin.
func firstPins(c *topology.Change) (pools []string) {
	if c.Profile == topology.Released {
		return nil
	}
	for _, p := range c.Pools {
		if hasPin(p.New) && !hasPin(p.Old) {
			pools = append(pools, p.Name)
		}
	}
	return pools
}

// raisedPins names the pools that roll to a version of their own.
func raisedPins(c *topology.Change) (pools []string) {
	if c.Old == nil { // a new fleet would pay for owners of which none rolls
		return nil
	}
	for _, owner := range c.Owners() {
		if strings.HasPrefix(owner.Field, "spec.topology.workers.") {
			pools = append(pools, owner.Pool)
		}
	}
	return pools
}

// pinRefusals names, by Cluster, the pools that an error about pins concerns.
func (d *Check) pinRefusals() map[model.ObjectRef][]string {
	out := map[model.ObjectRef][]string{}
	for _, f := range d.Findings() {
		if f.Severity != model.Error || f.Object == nil {
			continue
		}
		if strings.HasPrefix(f.Rule, "pin/") || f.Rule == "topology/skew-pinned-worker" {
			out[*f.Object] = append(out[*f.Object], f.Subject)
		}
	}
	return out
}

// refusedPins leaves out deferred pools, to which some of the same rules apply.
func refusedPins(c *topology.Change, subjects []string) (pools []string) {
	if c.Profile == topology.Released {
		return nil
	}

	for _, p := range c.Pools {
		pinned := hasPin(p.Old) || hasPin(p.New)
		if pinned && slices.Contains(subjects, p.String()) {
			pools = append(pools, p.Name)
		}
	}
	return pools
}
