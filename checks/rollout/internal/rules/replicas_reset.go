package rules

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

var replicasReset = Rule{Meta: model.Meta{
	ID: "rollout/replicas-reset", Severity: model.Warning, NeedsBase: true,
	Title: "Applying the change resets replicas and deletes machines",
	Why: "If you remove replicas from a manifest, applying the manifest removes the field from the object, and Cluster API's webhook sets it to 1. Cluster API then deletes all machines but one, even in a control plane. " +
		"The same happens if you remove replicas from a pool in a Cluster's spec.topology. " +
		"A MachinePool keeps its size if the cloud's autoscaler or an external one manages it. Any other pool keeps its size only if it has the cluster autoscaler's min-size and max-size annotations, and its size is between those limits. " +
		"The opposite mistake is a manifest with both replicas and these annotations: every apply then overrides the size that the autoscaler has chosen.",
	Fix: "Keep replicas in the manifest, or add both autoscaler annotations in the same change, with limits that include the current size. " +
		"If the autoscaler already manages the pool, leave replicas out of the manifest.",
	Source: "the webhooks of Cluster API " + compare.ClusterAPI + ": defaults of replicas",
	Fails:  sample.Update([]string{strings.Replace(sample.Workers{}.YAML(), "  replicas: 4\n", "", 1)}, []string{sample.Workers{}.YAML()}),
	Passes: sample.Update([]string{sample.Workers{}.YAML()}, []string{sample.Workers{}.YAML()}),
}, Check: eachPool(func(change *compare.Change, p compare.Pool, out *model.Sink) {
	if oldSize, wanted := overriddenAutoscalerSize(p); wanted.Exists() {
		out.Report(p.Finding(wanted, fmt.Sprintf("the autoscaler has scaled %s to %d machines, so applying `replicas: %s` would delete some of them", p.Title(), oldSize, wanted.Text())))
		return
	}

	dropped, found := p.DroppedReplicas()
	if !found {
		return
	}

	oldSize := dropped.OldSize
	newSize, origin := p.DefaultReplicas(oldSize)
	if newSize >= oldSize {
		return
	}

	f := p.Finding(dropped.Parent, fmt.Sprintf("the change removes replicas, which then defaults to %s, so %d of the %d machines of %s would be deleted", origin, oldSize-newSize, oldSize, p.Title()))
	if p.InTopology() && p.Class() == nil {
		if p.Pool == "" { // It is the control plane.
			f.Message += ", if the control plane is a KubeadmControlPlane"
		} else {
			f.Message += ", unless the ClusterClass sets the autoscaler annotations for the pool"
		}
		f.Assumed = true // the class is unknown, so the message states a condition
	}
	if p.Rolls != compare.No && newSize > 0 { // The verdict then counts the whole pool.
		f.Message += fmt.Sprintf("; all %d are counted, because another edit may replace the rest", oldSize)
	}
	out.Report(f)
})}

// overriddenAutoscalerSize returns the live size of an autoscaled MachineDeployment, and the replicas
// field of its manifest if that is lower. Otherwise the returned field is absent. Pools of a topology
// cannot have this conflict.
func overriddenAutoscalerSize(p compare.Pool) (int, model.Value) {
	standaloneDeployment := p.Kind == model.MachineDeploymentKind.Kind && !p.InTopology()
	live := p.Old != nil && !p.Old.Rendered() // the old object comes from a cluster, not from a manifest
	if !standaloneDeployment || !live {
		return 0, model.Value{}
	}
	if p.Rolls == compare.Refused || !p.Size().Max.Exists() {
		return 0, model.Value{}
	}

	wanted := poolspec.SizeOf(p.Object).Replicas
	oldSize, _ := poolspec.SizeOf(p.Old).Replicas.Int()
	if n, isSet := wanted.Int(); !isSet || n >= oldSize {
		return 0, model.Value{}
	}
	return oldSize, wanted
}
