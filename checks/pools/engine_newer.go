package pools

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

var engineNewer = model.Rule[*Pool]{Meta: model.Meta{
	ID: "rollout/engine-newer", Severity: model.Info,
	Title: "An upgrade of Cluster API would replace machines",
	Why: "Releases of Cluster API differ in how they compare a machine's KubeadmConfig with its KubeadmControlPlane. " +
		"The running controllers consider the machines up to date, but a newer release would find a difference. " +
		"Upgrading Cluster API would then replace the control plane machines, although you changed nothing in the cluster.",
	Fix: "Upgrade Cluster API at a time when a rollout of the control plane is acceptable. " +
		"To avoid the rollout instead, first give each field that the finding lists the same value in the KubeadmControlPlane and in the KubeadmConfigs of its machines.",
	Source: "Cluster API's own comparison; upstream reports 8124, 13017, 14167",
	Fails:  example(sampleControlPlane, ", featureGates: {ControlPlaneKubeletLocalMode: true}", ""),
	Passes: example(sampleControlPlane),
}, Check: func(p *Pool, out *model.Sink) {
	if len(p.comparison.fieldsOutdatedOnlyForEngine) == 0 {
		return
	}
	if p.isInState(Deleting) || p.Controllers.hasAge(Newer) {
		return
	}

	fields := lists.SortedUnique(p.comparison.fieldsOutdatedOnlyForEngine)
	from := ""
	if p.Controllers != nil && p.Controllers.Version != "" {
		from = " from " + p.Controllers.Version
	}

	machines := plural.Count(p.comparison.machinesOutdatedOnlyForEngine, "control plane machine")
	out.Report(p.newFinding(objectField{p.Object, p.Object.Follow(fields[0])}, fmt.Sprintf(
		"an upgrade of Cluster API%s to %s would roll %s of %s that the running controllers consider up to date, because the newer release finds that their KubeadmConfig differs in %s",
		from, engine.Version, machines, cmp.Or(p.Cluster, p.Name), strings.Join(fields, ", "))))
}}
