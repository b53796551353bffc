package rules

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// replicasReset warns about machines that go because nobody says how many there are.
var replicasReset = Rule{Meta: model.Meta{
	ID: "rollout/replicas-reset", Severity: model.Warning,
	Title: "Applying the change resets replicas and deletes machines",
	Why: "Removing replicas from a manifest removes it from the object, and the webhook then defaults it to 1. All other machines are deleted, even in a control plane. The same applies to the entries of a topology. " +
		"A pool keeps its size only if it has both cluster autoscaler annotations and the size is within their range. " +
		"If a manifest has both replicas and these annotations, every apply overrides the autoscaler.",
	Fix:    "Keep replicas, or add the autoscaler annotations in the same change with a range that includes the current size. If the pool already has them, omit replicas.",
	Source: "the webhooks of Cluster API " + compare.ClusterAPI + ": defaults of replicas",
	Fails:  sample.Update([]string{strings.Replace(sample.Workers{}.YAML(), "  replicas: 4\n", "", 1)}, []string{sample.Workers{}.YAML()}),
	Passes: sample.Update([]string{sample.Workers{}.YAML()}, []string{sample.Workers{}.YAML()}),
}, Check: eachPool(func(change *compare.Change, p compare.Pool, out *model.Sink) {
	if had, wanted := undone(p); wanted.Exists() {
		out.Report(p.Finding(wanted, fmt.Sprintf("%s has %d machines, set by the autoscaler: applying replicas: %s deletes some of them", p.Title(), had, wanted.Text())))
		return
	}

	had, why := p.DroppedReplicas()
	if !why.Present() {
		return
	}

	left, by := p.DefaultReplicas(had)
	if left >= had {
		return
	}

	f := p.Finding(why, fmt.Sprintf("replicas is removed and defaults to %s: %d of %d machines of %s are deleted", by, had-left, had, p.Title()))
	if p.InTopology() && p.Class() == nil {
		unless := map[bool]string{true: ", if it is a KubeadmControlPlane", false: ", unless its class has the autoscaler annotations"}
		f.Message += unless[p.Pool == ""]
		f.Assumed = true
	}
	out.Report(f)
})}

// undone is how many machines an autoscaler made of a MachineDeployment, and the lower
// number that the manifest asks for; absent when there is none. Those of topologies cannot
// have both.
func undone(p compare.Pool) (int, model.Value) {
	plainDeployment := p.Kind == compare.DeploymentKind.Kind && !p.InTopology()
	live := p.Old != nil && !p.Old.Rendered()
	if !plainDeployment || !live {
		return 0, model.Value{}
	}
	if p.Rolls == compare.Refused || p.Annotation(poolspec.AutoscalerMax) == "" {
		return 0, model.Value{}
	}

	wanted := poolspec.SizeOf(p.Object).Replicas
	had, _ := poolspec.SizeOf(p.Old).Replicas.Int()
	if n, said := wanted.Int(); !said || n >= had {
		return 0, model.Value{}
	}
	return had, wanted
}
