package explainrun

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// nodePoolTarget says what a NodePool rolls out, such as "4.19.5 -> 4.20.9, new configuration".
func nodePoolTarget(p *nodepool.Pool) pool.Target {
	if !p.Health().Assessment.Rolling {
		return pool.Target{}
	}

	from, to := releaseChange(p)
	var parts []string
	if from != "" && to != "" && from != to {
		parts = append(parts, from+" -> "+to)
	}
	for _, c := range pools.WhyOfNodePool(p) {
		switch c.Path {
		case "spec.release.image": // It is named above.
		case "spec.platform":
			parts = append(parts, "new machine template")
		default:
			if changesConfiguration(p) && !revertsReleaseInPlace(p) {
				parts = append(parts, "new configuration")
			}
		}
	}
	if len(parts) == 0 && deploysOtherConfiguration(p) { // The operator writes its conditions last.
		parts = []string{"new configuration"}
	}
	if len(parts) == 0 {
		parts = []string{"the NodePool's present spec"} // An edit was taken back, or the objects name none.
	}

	text := strings.Join(lists.Distinct(parts), ", ")
	target := pool.Target{Text: text, Key: text}
	if w := p.Workload; w != nil && w.Version == to && !p.Hashes.Completed.Is(w.Hash) {
		target.Payload = w.Hash
	}
	return target
}

// releaseChange returns the release that a NodePool's machines leave and the one that they get, or "".
func releaseChange(p *nodepool.Pool) (from, to string) {
	from, to = p.Versions.Completed.Value, p.Versions.Requested.Value
	if to == "" && p.Workload != nil { // A release image with a digest does not show its version.
		to = p.Workload.Version
	}
	if from != to {
		return from, to
	}

	if revertsReleaseInPlace(p) {
		return p.Workload.Version, to
	}
	// If an upgrade is taken back, only its MachineSet shows the release that goes.
	for _, set := range p.Revisions {
		if machines := set.Counters.Total; machines != nil && *machines > 0 && set.Version != to {
			return set.Version, to
		}
	}
	return from, to
}

// revertsReleaseInPlace reports whether the pool asks for its completed release again, while its MachineSet still
// has another. The conditions then describe the upgrade that is being abandoned.
func revertsReleaseInPlace(p *nodepool.Pool) bool {
	requested := p.Versions.Requested
	if p.UpgradeType != "InPlace" || p.Workload == nil || p.Workload.Version == "" || !requested.Set() {
		return false
	}
	return p.Versions.Completed.Is(requested.Value) && p.Workload.Version != requested.Value
}

// changesConfiguration reports whether a NodePool's conditions allow that it rolls out a new configuration. It is
// false if only the machine template changes, whose causes include an edit of the NodePool.
func changesConfiguration(p *nodepool.Pool) bool {
	template, _ := p.Conditions.Get(nodepool.UpdatingTemplate)
	config, _ := p.Conditions.Get(nodepool.UpdatingConfig)
	return config.True() || !template.True()
}

// deploysOtherConfiguration reports whether the machines are to get another payload of the same release.
func deploysOtherConfiguration(p *nodepool.Pool) bool {
	deployed, completed := p.Hashes.Deployed, p.Hashes.Completed
	return deployed.Set() && completed.Set() && !completed.Is(deployed.Value) && p.Versions.Completed.Is(p.Versions.Deployed.Value)
}

// clusterPoolTarget lists the fields for which a Cluster API pool rolls. Its Key omits their old values, which
// change as the machines of each earlier spec go.
func clusterPoolTarget(p *pools.Pool) pool.Target {
	if !p.Health().Assessment.Rolling {
		return pool.Target{}
	}

	texts := lists.Map(p.Why, func(c pools.Cause) string {
		if strings.HasSuffix(c.Path, "spec.version") && c.From != "" && c.To != "" {
			return c.From + " -> " + c.To
		}
		return c.String()
	})
	newValues := lists.Map(p.Why, func(c pools.Cause) string { return c.Path + "=" + c.To })
	return pool.Target{Text: strings.Join(lists.Distinct(texts), ", "), Key: strings.Join(lists.SortedUnique(newValues), ",")}
}
