package hazards

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

var deletionBlocked = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/deletion-blocked", Severity: model.Warning,
	Title: "The deletion of a NodePool does not finish",
	Why: "The HyperShift operator removes a NodePool only after the pool's last machine is gone, so one machine that cannot be drained or deleted blocks the deletion. " +
		"Older operators also stop if the HostedCluster's pull secret has already been deleted. " +
		"If no blocker is visible, this rule reports the NodePool when nothing has been deleted for 30 minutes, or for an hour if only the HostedCluster is being deleted.",
	Fix: "Find out why the listed machines remain, for example because of a blocked drain or an error of the cloud provider. " +
		"If the pull secret is missing, restore it until the deletion finishes.",
	Source: "HyperShift, reports 411 and 1216",
	Fails: example("", samplePool+machineList+machineItem("workers-1", "user-data-workers-c3481e6f", ""),
		"  generation: 4\n", "  generation: 4\n"+deletionLine),
	Passes: example("", samplePool+machineList+machineItem("workers-1", "user-data-workers-c3481e6f", "")),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if !p.Deleting() {
		return
	}

	var reasons []string
	f := newFinding(p, p.Object, p.Object.Get("metadata", "deletionTimestamp"), "")
	if found, stuck := p.Health().DeletionFinding(); stuck {
		f = found
		reasons = append(reasons, f.Message)
		if n := len(p.Machines); n > 0 {
			names := lists.Map(p.Machines, func(m *nodepool.Machine) string { return m.Object.Name })
			reasons = append(reasons, plural.Are(n, "machine")+" left ("+lists.JoinAtMost(names, 10)+")")
		}
	}

	if name, gone := pullSecretGone(p); gone && len(p.Secrets) > 0 {
		reasons = append(reasons, "pull secret "+name+" is missing, and older HyperShift operators need it to delete the pool's remaining "+plural.Count(len(p.Secrets), "Secret"))
	}
	if len(reasons) > 0 {
		f.Message = "the deletion has not finished: " + strings.Join(reasons, "; ")
		out.Report(f)
	} else if p.ManagesMachines && !p.Has.Machines {
		out.Skip(missingMachines(p))
	}
}}

// pullSecretGone reports whether the pull secret that the cluster names is
// known not to exist.
func pullSecretGone(p *nodepool.Pool) (name string, gone bool) {
	if p.HostedCluster == nil {
		return "", false
	}
	name = p.HostedCluster.Get("spec", "pullSecret", "name").Text()
	_, exists := p.Snapshot.Get(nodepool.SecretKind, p.Namespace, name)
	if name == "" || exists {
		return name, false
	}
	return name, p.Snapshot.Complete(nodepool.SecretKind, p.Namespace)
}
