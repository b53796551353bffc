package manifest

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func mhcSelectsPool() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/mhc-selects-pool", Severity: model.Warning,
			Title: "A MachineHealthCheck targets a machine pool",
			Why: "A MachineHealthCheck selects Machines, and the instances of a pool of the Cluster API Terraform provider (CAPTF) have no " +
				"Machines. A selector for the label topology.cluster.x-k8s.io/pool-name therefore matches nothing in such a pool, and no instance " +
				"is monitored or remediated.",
			Fix:    "If the pool has no Machines, remove the MachineHealthCheck unless it also covers other pools, and rely on the cloud's scaling group to replace unhealthy instances.",
			Source: "CAPTF MachinePool role, Health",
			Fails:  createExample("mhc.yaml", healthCheckSelectsPoolExample),
			Passes: createExample("mhc.yaml", healthCheckSelectsPoolExample, "pool-name", "deployment-name"),
		},
		Check: checkHealthCheckSelectsPool,
	}
}

func checkHealthCheckSelectsPool(in *Input, out *model.Sink) {
	for _, o := range in.New.ListUnambiguous(model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "MachineHealthCheck"}) {
		at := poolLabelRequirement(o.Get("spec", "selector"))
		if !at.Present() {
			continue
		}
		out.Report(model.Finding{
			Message: "the selector requires the label " + wellknown.TopologyPoolNameLabel + ", which only machine pools have. " +
				"A MachineHealthCheck acts only on Machines, so this one monitors nothing unless the provider creates a Machine for each instance of the pool",
			Object: o.Ref(), Field: at.Path(), Position: o.At(at),
			Fix: &model.Fix{Description: "if the pool has no Machines, remove the MachineHealthCheck unless it also covers other pools, and rely on the cloud's scaling group to replace unhealthy instances"},
		})
	}
}

// poolLabelRequirement returns the part of a label selector that requires the topology's pool-name
// label.
func poolLabelRequirement(selector model.Value) model.Value {
	if v := selector.Get("matchLabels", wellknown.TopologyPoolNameLabel); v.Present() {
		return v
	}
	for _, e := range selector.Get("matchExpressions").Items() {
		operator := e.Get("operator").Text()
		if e.Get("key").Text() == wellknown.TopologyPoolNameLabel && (operator == "In" || operator == "Exists") {
			return e
		}
	}
	return model.Value{}
}

const healthCheckSelectsPoolExample = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  name: workers
spec:
  clusterName: prod
  selector:
    matchLabels:
      topology.cluster.x-k8s.io/pool-name: workers
`
