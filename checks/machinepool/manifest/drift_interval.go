package manifest

import (
	"math"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func driftInterval() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/drift-interval", Severity: model.Error,
			Title: "Drift interval of a pool below one second",
			Why: "For machines and clusters, an interval of 0 disables drift detection. A pool's own interval must be at least 1, and an inherited 0 " +
				"counts as unset, so the controller's default of 30 minutes applies.",
			Fix:    "Set at least 1, or leave it unset. Use a long interval to check for drift less often.",
			Source: "CAPTF MachinePool role, Membership refresh",
			Fails:  created("pool.yaml", driftIntervalExample),
			Passes: created("pool.yaml", driftIntervalExample, "intervalSeconds: 0", "intervalSeconds: 3600"),
		},
		Check: checkDriftInterval,
	}
}

func checkDriftInterval(in *Input, out *model.Sink) {
	zero := in.zeroDrifts()
	for _, g := range in.read().groups {
		if own := g.spec.Get("drift", "intervalSeconds"); own.Exists() {
			checkOwnDrift(g, own, out)
			continue
		}
		name, _ := g.object.Label(clusterNameLabel)
		if cluster := zero[nameKey{g.object.Namespace, name}]; cluster != nil && g.object.Kind == terraformPool {
			reportInheritedDrift(g, cluster, out)
		}
	}
}

func reportInheritedDrift(g *group, cluster *model.Object, out *model.Sink) {
	f := g.finding(g.spec.Get("drift"), "the pool inherits drift.intervalSeconds 0 from TerraformCluster %s, which does not switch drift detection off for a pool: the controller's default of 30 minutes applies", cluster.Name)
	f.Severity = model.Info
	f.Related = []model.Related{{Subject: "TerraformCluster/" + cluster.Name, Position: cluster.At(defaultDrift(cluster))}}
	out.Report(f)
}

func checkOwnDrift(g *group, own model.Value, out *model.Sink) {
	if !outside(own, 1, math.MaxInt) {
		return
	}
	f := g.finding(own, "drift.intervalSeconds is %s, at least 1 is required: 0 switches drift detection off for machines and clusters only", written(own))
	f.Fix = &model.Fix{Description: "set at least 1, or leave it unset for the controller's default"}
	out.Report(f)
}

// zeroDrifts finds the defaults that hold a drift interval of 0, by the name of
// the cluster: a TerraformCluster has the cluster's name or its label. The new
// manifest wins over the base.
func (in *Input) zeroDrifts() map[nameKey]*model.Object {
	found, seen := map[nameKey]*model.Object{}, map[nameKey]bool{}
	for _, side := range []*model.Snapshot{in.New, in.Base} {
		for _, o := range usable(side, infraGroup, "TerraformCluster") {
			key := nameKey{o.Namespace, o.Name}
			if label, ok := o.Label(clusterNameLabel); ok {
				key.name = label
			}
			if seen[key] {
				continue
			}
			seen[key] = true
			if n, ok := defaultDrift(o).Int(); ok && n == 0 {
				found[key] = o
			}
		}
	}
	return found
}

func defaultDrift(cluster *model.Object) model.Value {
	return cluster.Get("spec", "defaults", "drift", "intervalSeconds")
}

const driftIntervalExample = groupExample + `  drift:
    intervalSeconds: 0
`
