package manifest

import (
	"math"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func driftInterval() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/drift-interval", Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByAdmission,
			Title: "The drift interval of a TerraformMachinePool is less than one second",
			Why: "In the Cluster API Terraform provider (CAPTF), a drift interval of 0 turns off drift detection for machines and clusters, but " +
				"not for pools. The interval of a TerraformMachinePool must be at least 1 second. If a pool inherits 0 from the defaults of its " +
				"TerraformCluster, CAPTF ignores that value and checks the pool for drift every 30 minutes.",
			Fix: "Set spec.drift.intervalSeconds of the TerraformMachinePool to at least 1, or remove the field. To check for drift less often, " +
				"set a long interval.",
			Source: "CAPTF MachinePool role, Membership refresh",
			Fails:  createExample("pool.yaml", driftIntervalExample),
			Passes: createExample("pool.yaml", driftIntervalExample, "intervalSeconds: 0", "intervalSeconds: 3600"),
		},
		Check: checkDriftInterval,
	}
}

func checkDriftInterval(in *Input, out *model.Sink) {
	clustersWithZeroInterval := in.clustersWithZeroDriftInterval()
	for _, g := range in.indexed().groups {
		if interval := g.spec.Get("drift", "intervalSeconds"); interval.Exists() {
			checkOwnDriftInterval(g, interval, out)
			continue
		}
		name, _ := g.object.Label(wellknown.ClusterNameLabel)
		if cluster := clustersWithZeroInterval[nameKey{g.object.Namespace, name}]; cluster != nil && g.object.Kind == terraformPool {
			reportInheritedDrift(g, cluster, out)
		}
	}
}

func reportInheritedDrift(g *scalingGroup, cluster *model.Object, out *model.Sink) {
	f := g.newFinding(g.spec.Get("drift"), "the pool inherits drift.intervalSeconds 0 from TerraformCluster %s, "+
		"but 0 does not turn off drift detection for a pool. The Cluster API Terraform provider checks this pool at its default interval of 30 minutes", cluster.Name)
	f.Severity = model.Info
	f.Related = []model.Related{{Subject: "TerraformCluster/" + cluster.Name, Position: cluster.At(defaultDriftInterval(cluster))}}
	out.Report(f)
}

func checkOwnDriftInterval(g *scalingGroup, interval model.Value, out *model.Sink) {
	if !isOutOfRange(interval, 1, math.MaxInt) {
		return
	}
	f := g.newFinding(interval, "drift.intervalSeconds is %s, but must be at least 1. Drift detection can be turned off with 0 for machines and "+
		"clusters, but not for a pool", formatNumberField(interval))
	f.Fix = &model.Fix{Description: "set drift.intervalSeconds to at least 1, or remove the field to use the default interval"}
	out.Report(f)
}

// clustersWithZeroDriftInterval returns the TerraformClusters whose default drift interval is 0. The
// key is the Cluster's name, from the cluster-name label or else the object's name. A new manifest
// takes precedence over the base (the state before the change).
func (in *Input) clustersWithZeroDriftInterval() map[nameKey]*model.Object {
	found, seen := map[nameKey]*model.Object{}, map[nameKey]bool{}
	for _, snapshot := range []*model.Snapshot{in.New, in.Base} {
		for _, o := range snapshot.ListUnambiguous(model.GroupKind{Group: wellknown.InfrastructureGroup, Kind: "TerraformCluster"}) {
			key := nameKey{o.Namespace, o.Name}
			if label, ok := o.Label(wellknown.ClusterNameLabel); ok {
				key.name = label
			}
			if seen[key] {
				continue
			}
			seen[key] = true
			if n, ok := defaultDriftInterval(o).Int(); ok && n == 0 {
				found[key] = o
			}
		}
	}
	return found
}

func defaultDriftInterval(cluster *model.Object) model.Value {
	return cluster.Get("spec", "defaults", "drift", "intervalSeconds")
}

const driftIntervalExample = groupExample + `  drift:
    intervalSeconds: 0
`
