package check

import (
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// poolsDependingOnPins names the pools whose verdict assumes that Cluster API honors pins (a worker
// pool's own Kubernetes version), which no release is known to do. These pools get a pin, are held back
// (Stays) or upgraded by one, or are refused because of one.
func (d *Check) poolsDependingOnPins() []string {
	var out []string
	refusals := d.pinRefusals()
	for _, c := range d.Clusters {
		if c.Refused {
			out = append(out, refusedPinnedPools(c.Change, refusals[objectInFolder{*c.New.Ref(), c.Folder}])...)
			continue
		}

		pools := newlyPinnedPools(c.Change)
		if c.Headroom != nil { // set only if pins limit the control plane's version
			for _, stay := range c.Stays {
				if stay.Why == "pinned" {
					_, name, _ := strings.Cut(stay.Pool, "/")
					pools = append(pools, name)
				}
			}
			pools = append(pools, poolsUpgradedByPin(c.Change)...)
		}
		out = append(out, lists.Distinct(pools)...)
	}
	return out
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

// refusedPinnedPools names the pools among subjects that have a pin. The same rules also report pools
// whose upgrade is only deferred.
func refusedPinnedPools(c *topology.Change, subjects []string) (pools []string) {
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

// assumesClusterMatchesBase reports whether a finding rests on the one assumption that the rules of
// package topology make. The messages of other rules name their own assumptions.
func assumesClusterMatchesBase(f *model.Finding) bool {
	if !f.Assumed || f.Suppressed != nil {
		return false
	}
	return slices.ContainsFunc(topologyRules(), func(r topology.Rule) bool { return r.ID == f.Rule })
}

var topologyRules = sync.OnceValue(topology.Rules)
