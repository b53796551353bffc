package report

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
)

// replacements is " (60 replacements)" if a chained upgrade replaces machines more than once.
func (d *Check) replacements(rolling []rollout.Rollout) string {
	type cluster struct{ namespace, name, folder string }
	chains := map[cluster][]plan.Step{}
	for _, c := range d.Clusters {
		if steps := c.Steps(); len(steps) > 1 {
			chains[cluster{c.New.Namespace, c.New.Name, c.Folder}] = steps
		}
	}
	total, repeated, atLeast := 0, false, ""
	for _, r := range rolling {
		times := 1
		if r.Group == "" && r.Kind != nodePoolKind && !r.ByImage {
			times = max(1, upgradesOf(r, chains[cluster{r.Namespace, r.Cluster, r.Folder}]))
		}
		if r.Machines == nil {
			atLeast = "at least "
			continue
		}
		total += times * *r.Machines
		repeated = repeated || times > 1 && *r.Machines > 0
	}
	if !repeated {
		return ""
	}
	return " (" + atLeast + count(total, "replacement") + ")"
}

// upgradesOf counts the steps that give a pool or control plane a new version.
func upgradesOf(r rollout.Rollout, steps []plan.Step) int {
	n := 0
	for _, s := range steps {
		lane := s.MachineDeployments
		if r.Kind == plan.MachinePool.String() {
			lane = s.MachinePools
		}
		switch {
		case s.Create:
		case s.Target == plan.ControlPlane && r.Pool == "":
			n++
		case s.Target == plan.Workers && slices.Contains(slices.Concat(lane...), r.Pool):
			n++
		}
	}
	return n
}

// startFailure warns in the verdict that a rollout would not get past its first machine.
func (d *Check) startFailure() string {
	for _, f := range d.Result.Findings {
		if f.Rule == kubeflags.Rule && f.Severity == checks.Error && f.Suppressed == nil {
			return "new machines would not start"
		}
	}
	return ""
}
