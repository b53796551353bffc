package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// poolsDependingOnPins names the pools for which the report must warn that its answer is hypothetical.
//
// A pin is a version field in a pool's entry of spec.topology.workers, which is meant to keep the pool at
// that Kubernetes version while the Cluster upgrades. The rules can evaluate pins, but no release of Cluster
// API is known to honor them. So "gpu stays at v1.31.0 (pinned)" may not come true.
func (d *Check) poolsDependingOnPins() []string {
	var out []string
	refusals := d.pinRefusals()
	for _, c := range d.Clusters {
		if c.Refused {
			poolsWithErrors := refusals[objectInFolder{object: *c.New.Ref(), folder: c.Folder}]
			out = append(out, refusedPinnedPools(c.Change, poolsWithErrors)...)
			continue
		}

		pools := newlyPinnedPools(c.Change)
		if c.Headroom != nil { // Pins limit the control plane.
			pools = slices.Concat(pools, poolsHeldByPin(c.Stays), poolsUpgradedByPin(c.Change))
		}
		out = append(out, lists.Distinct(pools)...)
	}
	return out
}

// poolsHeldByPin picks, from the pools that stay at their version, those that a pin holds back rather than
// an annotation.
func poolsHeldByPin(staying []topology.Stay) (pools []string) {
	for _, stay := range staying {
		if stay.Why == "pinned" && !stay.Uncertain {
			_, name, _ := strings.Cut(stay.Pool, "/") // such as "MachineDeployment/gpu"
			pools = append(pools, name)
		}
	}
	return pools
}

func hasPin(e *topology.Entry) bool { return e != nil && e.Get("version").Exists() }

// newlyPinnedPools names the pools to which the change adds a pin. The Released profile (Cluster API's
// current rules) has no pins.
func newlyPinnedPools(c *topology.Change) (pools []string) {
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

// poolsUpgradedByPin names the pools that are upgraded by a version field in their own topology entry.
func poolsUpgradedByPin(c *topology.Change) (pools []string) {
	if c.Old == nil { // nothing rolls in a new Cluster, and Owners is costly
		return nil
	}
	// Owners says for each upgraded pool which field sets its new version.
	for _, owner := range c.Owners() {
		if strings.HasPrefix(owner.Field, "spec.topology.workers.") {
			pools = append(pools, owner.Pool)
		}
	}
	return pools
}

// objectInFolder identifies an object. The folder is set if several management clusters have its name.
type objectInFolder struct {
	object model.ObjectRef
	folder string
}

// pinRefusals names, by Cluster, the pools that an error about pins concerns.
func (d *Check) pinRefusals() map[objectInFolder][]string {
	out := map[objectInFolder][]string{}
	for _, f := range d.Findings() {
		if f.Severity != model.Error || f.Object == nil {
			continue
		}
		if strings.HasPrefix(f.Rule, "pin/") || f.Rule == "topology/skew-pinned-worker" {
			cluster := objectInFolder{*f.Object, f.Folder}
			out[cluster] = append(out[cluster], f.Subject)
		}
	}
	return out
}

// refusedPinnedPools names the pools among poolsWithErrors that have a pin. The same rules also report pools
// whose upgrade is only deferred.
func refusedPinnedPools(c *topology.Change, poolsWithErrors []string) (pools []string) {
	if c.Profile == topology.Released {
		return nil
	}

	for _, p := range c.Pools {
		pinned := hasPin(p.Old) || hasPin(p.New)
		if pinned && slices.Contains(poolsWithErrors, p.String()) {
			pools = append(pools, p.Name)
		}
	}
	return pools
}
