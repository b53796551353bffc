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
	Title:  "An upgrade of Cluster API would replace machines",
	Why:    "Cluster API releases differ in how they compare a KubeadmConfig with its control plane. The running controllers consider the machines up to date, but a newer release finds a difference and rolls the control plane without any change from you.",
	Fix:    "Schedule the upgrade for a time when a rollout is acceptable, or align the listed fields first.",
	Source: "Cluster API's own comparison; upstream reports 8124, 13017, 14167",
	Fails:  example(sampleControlPlane, ", featureGates: {ControlPlaneKubeletLocalMode: true}", ""),
	Passes: example(sampleControlPlane),
}, Check: func(p *Pool, out *model.Sink) {
	if len(p.fieldsOutdatedOnlyForEngine) == 0 {
		return
	}
	if p.isInState(Deleting) || p.Controllers.hasAge(Newer) {
		return
	}

	fields := lists.SortedUnique(p.fieldsOutdatedOnlyForEngine)
	from := ""
	if p.Controllers != nil && p.Controllers.Version != "" {
		from = " from " + p.Controllers.Version
	}

	machines := plural.Count(p.machinesOutdatedOnlyForEngine, "control plane machine")
	out.Report(p.newFinding(objectField{p.Object, p.Object.Follow(fields[0])}, fmt.Sprintf(
		"an upgrade of Cluster API%s to %s would roll %s of %s that the running controllers consider up to date: KubeadmConfig differs in %s",
		from, engine.Version, machines, cmp.Or(p.Cluster, p.Name), strings.Join(fields, ", "))))
}}
