package delivery

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

func scaledToExample(replicas string) model.Example {
	before := examplePool("prod-md-0", "prod")
	return model.Example{
		Args:  "check -f new.yaml --base base.yaml",
		Files: "-- new.yaml --\n" + strings.Replace(before, "replicas: 4", "replicas: "+replicas, 1) + "-- base.yaml --\n" + before,
	}
}

// ScaleDownID is the id of the warning about a risky scale-down.
const ScaleDownID = "rollout/scale-down"

var scaleDown = model.Meta{
	ID: ScaleDownID, Severity: model.Warning, NeedsBase: true,
	Title: "A scale-down has a larger effect than you may expect",
	Why: "An ordinary scale-down passes the gate. This rule warns about the risky cases, in which the gate counts the machines as deleted, unless you set `gateScaleDown: false`. A pool with zero replicas runs no pods, and a new size that cannot be read may be zero. " +
		"If a pool loses more than half of its machines, and more than five, the new size may be a typing error. A smaller control plane tolerates fewer failures. " +
		"An autoscaling maximum below the current size can shrink the pool at once, and counts if the pool may lose that many machines, or all. A `replicas` field on an autoscaled pool overrides the autoscaler whenever the manifest is applied. " +
		"Only a cluster shows the size of an autoscaled pool, so between git revisions the old maximum stands for it, and a higher `replicas` below the maximum counts too. " +
		"An upgrade of a HelmRelease can write an unchanged `replicas` again, which gets this warning, but needs no approval in CI. " +
		"Turning on the autoscaler while the manifest keeps `replicas` gets the warning too, and needs no approval. " +
		"Editing the `replicas` of a MachinePool deletes nothing if the cloud's autoscaler is on, or if the pool has the annotation cluster.x-k8s.io/replicas-managed-by. " +
		"The annotation has no such effect on an AzureManagedMachinePool or on GCP. " +
		"Suppressing this warning does not end the gate's block. To let a pool shrink without an approval, give it a standing permission.",
	Fix:    "Restore the old size, unless you want to delete these machines.",
	Source: "the MachineSet and KubeadmControlPlane controllers of Cluster API, and HyperShift's NodePool controller",
	Fails:  scaledToExample("0"),
	Passes: scaledToExample("3"),
}

// ScaleDown reports a lower size of the pool r. The size is written in o, at the value at.
// If advice is empty, that of the rule applies.
func ScaleDown(o *model.Object, at model.Value, r *rollout.Rollout, why, advice string) model.Finding {
	f := scaleDown.Finding(verdict.Title(r) + ": " + why)
	f.Object, f.Field, f.Position = o.Ref(), at.Path(), o.At(at)
	f.Fix.Description = cmp.Or(advice, f.Fix.Description)
	if o.Kind != r.Kind {
		f.Subject = r.Subject()
	}
	f.Pool = gate.DescribePool(*r, model.ActionScaleDown)
	if gate.NeedsApproval(*r) { // A permission for the scale-down alone leaves the pool blocked, so the warning stays.
		f.Pool.Actions = append(f.Pool.Actions, gate.ActionsOf(*r)...)
	}
	return *f
}

// HiddenSize reports a size that may change to any number, such as an encrypted one.
func HiddenSize(o *model.Object, field string) model.Finding {
	f := scaleDown.Finding(o.Kind + " " + o.Name + ": " + field + " comes from a value that cannot be read, so the pool may be scaled down, even to zero")
	f.Object = o.Ref()
	f.Field = field
	f.Position = o.At(o.Follow(field))
	f.Pool = gate.DescribePool(*verdict.PoolWithReplicasAt(o, field), model.ActionScaleDown)
	if f.Pool.Name != "" {
		f.Pool.Cluster = gate.ClusterNamedBy(o)
	}
	return *f
}
